# A server that keeps its clients waiting, and clients that have neither keep-alive nor a time-out.
#
#   peer.py serve
#   peer.py CLIENT...    each is KIND/HOST/PORT
#
# Clients print lines of JSON: one when a connection is open, and one when it has ended.

import asyncio
import json
import os
import select
import socket
import sys
import threading
import time

import psycopg2.pool

printing = threading.Lock()
# HAProxy checks the handshake. These are the values of RFC 6455.
KEY = "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=="
ACCEPT = "Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo="


async def answer(reader, writer):
    try:
        head = await reader.readuntil(b"\r\n\r\n")
    except (OSError, asyncio.IncompleteReadError):
        return writer.close()
    if head.startswith(b"GET"):
        upgrade = "HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: websocket"
        writer.write(f"{upgrade}\r\n{ACCEPT}\r\nnode: {os.environ['COVEY_NODE']}\r\n\r\n".encode())
    await reader.read()
    writer.close()


async def serve():
    await (await asyncio.start_server(answer, port=8000)).serve_forever()


def say(name, event):
    with printing:
        print(json.dumps({"name": name, "event": event, "atMs": time.time() * 1000}), flush=True)


def follow(name, wait):
    def run():
        try:
            outcome = wait()
        except (OSError, psycopg2.Error) as error:
            outcome = type(error).__name__
        say(name, f"ended: {outcome}")

    say(name, "open")
    threading.Thread(target=run).start()


def pool(name, host, port):
    connections = psycopg2.pool.ThreadedConnectionPool(6, 6, host=host, port=port, user="postgres", keepalives=0)
    waiting, listening = connections.getconn(), connections.getconn()
    listening.autocommit = True
    listening.cursor().execute("listen news")

    def listen():
        while select.select([listening], [], []):
            listening.poll()

    def use_later():
        while not os.path.exists("/tmp/use"):
            time.sleep(0.05)
        connections.getconn().cursor().execute("select 1")

    follow(f"{name} query", lambda: waiting.cursor().execute("select pg_sleep(3600)"))
    follow(f"{name} listener", listen)
    for _ in range(4):
        follow(f"{name} idle", use_later)


def upgraded(host, port):
    connection = socket.create_connection((host, port))
    upgrade = f"Connection: upgrade\r\nUpgrade: websocket\r\n{KEY}"
    connection.sendall(f"GET / HTTP/1.1\r\nHost: web\r\n{upgrade}\r\n\r\n".encode())
    return connection, connection.recv(999).decode().split("node: ")[1].split()[0]


def websockets(name, host, port):
    """Opens one to each of two nodes."""
    found = {}
    while len(found) < 2:
        connection, node = upgraded(host, port)
        found[node] = connection
    for node, connection in found.items():
        follow(f"{name} {node}", lambda one=connection: one.recv(1) or "closed")


def mapped(name, host, port):
    """Java opens IPv6 sockets to IPv4 addresses."""
    connection, _ = upgraded(f"::ffff:{socket.gethostbyname(host)}", port)
    follow(name, lambda: connection.recv(1))


def many(name, host, port):
    connections = [upgraded(host, port)[0] for _ in range(600)]

    def wait():
        for connection in connections:
            try:
                return connection.recv(1)
            except ConnectionAbortedError:
                continue
        return "all aborted"

    follow(name, wait)


def post(name, host, port):
    connection = socket.create_connection((host, port))
    connection.sendall(b"POST / HTTP/1.1\r\nHost: web\r\nContent-Length: 0\r\n\r\n")
    follow(name, lambda: connection.recv(12).decode())


if sys.argv[1] == "serve":
    asyncio.run(serve())
kinds = {one.__name__: one for one in (pool, websockets, mapped, many, post)}
for client in sys.argv[1:]:
    kind, host, port = client.split("/")
    kinds[kind](f"{kind} {host}", host, int(port))
say("all", "started")
