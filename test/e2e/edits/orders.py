"""GET /ID stores an order in PostgreSQL, and GET / lists all orders."""

import os
from contextlib import closing
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2


def answer_to(order):
    with closing(psycopg2.connect(host="db", user="postgres", connect_timeout=5)) as connection:
        with connection, connection.cursor() as sql:
            sql.execute("create table if not exists orders (id text primary key)")
            if order:
                sql.execute("insert into orders values (%s) on conflict do nothing", [order])
                return "stored"
            sql.execute("select id from orders")
            return "\n".join([row[0] for row in sql] + ["listed"])


class Orders(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            body = answer_to(self.path[1:])
        except psycopg2.Error as error:
            body = f"failed at database: {error}"
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body.encode())


ThreadingHTTPServer(("", int(os.environ["HTTP_PORT"])), Orders).serve_forever()
