"""A shop that takes orders into RabbitMQ, and moves them from there into PostgreSQL.

POST /orders  takes {"item": "tea", "cents": 450}, even while the database fails over
GET /orders   lists the stored orders
GET /ready    succeeds once this instance has reached the database and the queue
"""

import json
import logging
import os
import threading
import time
import uuid
from contextlib import closing, contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

import pika
import psycopg2
from psycopg2.extras import RealDictCursor

QUEUE = "orders"
TABLE = """create table if not exists orders (
    id uuid primary key, item text, cents integer, is_archived boolean not null default false
)"""
UNAVAILABLE = (pika.exceptions.AMQPError, psycopg2.Error, OSError)

consuming = threading.Event()


def secret(name):
    return Path("/run/secrets", name).read_text()


@contextmanager
def transaction():
    """libpq finds the host and the user in the variables of `clientEnv()`."""
    password = secret("postgres-password")
    with closing(psycopg2.connect(password=password, connect_timeout=3)) as connection:
        with connection, connection.cursor(cursor_factory=RealDictCursor) as cursor:
            yield cursor


@contextmanager
def queue():
    login = pika.PlainCredentials(os.environ["RABBITMQ_USER"], secret("rabbitmq-password"))
    broker = pika.ConnectionParameters(
        os.environ["RABBITMQ_HOST"], int(os.environ["RABBITMQ_PORT"]), credentials=login, heartbeat=10
    )
    with pika.BlockingConnection(broker) as connection:
        channel = connection.channel()
        channel.queue_declare(QUEUE, durable=True)
        yield channel


def store_orders():
    """An order leaves the queue after its commit. It may come twice, so its id decides."""
    while True:
        try:
            with transaction() as sql:
                sql.execute(TABLE)
            with queue() as channel:
                consuming.set()
                for delivery, _, body in channel.consume(QUEUE):
                    with transaction() as sql:
                        sql.execute(
                            "insert into orders values (%(id)s, %(item)s, %(cents)s) on conflict do nothing",
                            json.loads(body),
                        )
                    channel.basic_ack(delivery.delivery_tag)
        except UNAVAILABLE as error:
            logging.warning("cannot store orders, and will try again: %r", error)
            time.sleep(1)


def order_in(body):
    """Returns None unless the body is an order that the table can hold."""
    try:
        match json.loads(body):
            case {"item": str(item), "cents": cents} if type(cents) is int:
                if item and item.isprintable() and 0 < cents < 2**31:
                    return {"id": str(uuid.uuid4()), "item": item, "cents": cents}
    except ValueError:
        pass
    return None


class Shop(BaseHTTPRequestHandler):
    timeout = 10

    def do_GET(self):
        if self.path == "/ready":
            return self.answer(200 if consuming.is_set() else 503, {"ready": consuming.is_set()})
        if self.path != "/orders":
            return self.answer(404, {"error": "the shop has only /orders"})
        try:
            with transaction() as sql:
                sql.execute("select id, item, cents from orders")
                return self.answer(200, sql.fetchall())
        except UNAVAILABLE:
            return self.answer(503, {"error": "the database is away: try again"})

    def do_POST(self):
        if self.path != "/orders":
            return self.answer(404, {"error": "the shop has only /orders"})
        length = self.headers.get("Content-Length", "")
        order = length.isdecimal() and int(length) <= 1000 and order_in(self.rfile.read(int(length)))
        if not order:
            return self.answer(400, {"error": 'send an order such as {"item": "tea", "cents": 450}'})
        try:
            with queue() as channel:
                channel.confirm_delivery()
                channel.basic_publish("", QUEUE, json.dumps(order))
        except UNAVAILABLE:
            return self.answer(503, {"error": "the queue did not confirm the order"})
        return self.answer(202, order)

    def answer(self, status, value):
        body = (json.dumps(value) + "\n").encode()
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


if __name__ == "__main__":
    server = ThreadingHTTPServer(("", 8000), Shop)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    store_orders()
