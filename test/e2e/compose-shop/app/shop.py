"""A shop that reads its goods from PostgreSQL and counts its visits in Redis."""

import json
import os
import socket
import sys
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2


def query(sql):
    with closing(psycopg2.connect(os.environ["DATABASE_URL"], connect_timeout=3)) as database:
        database.autocommit = True
        cursor = database.cursor()
        cursor.execute(sql)
        return [row[0] for row in cursor] if cursor.description else []


def count_visit():
    with socket.create_connection((os.environ["CACHE_HOST"], 6379), 3) as cache:
        cache.sendall(b"INCR visits\r\n")
        return int(cache.recv(64)[1:])


class Shop(BaseHTTPRequestHandler):
    def do_GET(self):
        goods = query("SELECT name FROM goods")
        answer = {"goods": goods, "visits": count_visit(), "motto": os.environ["MOTTO"]}
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())


if sys.argv[1:] == ["migrate"]:
    # A second run would fail, and so would an app that starts before the first.
    query("CREATE TABLE goods (name text); INSERT INTO goods VALUES ('tea')")
elif sys.argv[1:] == ["check"]:
    socket.create_connection(("127.0.0.1", 8000), 3).close()
else:
    query("SELECT name FROM goods")
    ThreadingHTTPServer(("", 8000), Shop).serve_forever()
