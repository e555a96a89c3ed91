# Logs in to each of its URLs anew, again and again. With a URL as its argument, it tries that one once.

import os
import signal
import socket
import sys
import threading
import urllib.parse

import pika
import psycopg2


def postgres(url):
    psycopg2.connect(url, connect_timeout=10).close()


def rabbitmq(url):
    pika.BlockingConnection(pika.URLParameters(url)).close()


def valkey(url):
    parts = urllib.parse.urlsplit(url)
    with socket.create_connection((parts.hostname, parts.port), 10) as connection:
        connection.sendall(f"auth {parts.username} {parts.password}\r\n".encode())
        answer = connection.recv(200)
    if answer != b"+OK\r\n":
        raise OSError(answer)


def outcome_of(url):
    try:
        {"postgresql": postgres, "amqp": rabbitmq, "redis": valkey}[url.partition(":")[0]](url)
    except Exception as error:
        signs = ("authentication failed", "ACCESS_REFUSED", "WRONGPASS")
        return "refused" if any(one in repr(error) for one in signs) else f"failed {error!r}"
    return "admitted"


def keep_trying(name, stop):
    while not stop.wait(0.2):
        print(name, outcome_of(os.environ[name]) + "\n", end="", flush=True)


if len(sys.argv) > 1:
    print(outcome_of(sys.argv[1]))
else:
    stop = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stop.set())
    for name in os.environ:
        if name.endswith("_URL"):
            threading.Thread(target=keep_trying, args=(name, stop)).start()
    stop.wait()
