"""Runs beside Garage: joins the members, says when this one is ready, and answers members and keepers."""

import hmac
import json
import os
import socketserver
import sqlite3
import threading
import time
import traceback
from contextlib import suppress
from http.server import BaseHTTPRequestHandler
from pathlib import Path

import backup
import buckets
import garage
import peers
import space
import tables
from garage import FAILURES, IDS, MEMBER, MEMBERS, admin

NOT_STARTED = (FileNotFoundError, ConnectionRefusedError)

caught_up = threading.Event()
has_layout = threading.Event()
# Only the thread of `look` replaces these.
waits_for = "its start"
others = {}


def state():
    if not has_layout.is_set() and admin("GetClusterLayout")["version"] > 0:
        has_layout.set()
    return {
        "complete": garage.read_record()["complete"],
        "hasLayout": has_layout.is_set(),
        "hasRoom": space.has_room(),
    }


def look():
    """Returns what this member waits for, or None if it is ready."""
    global others
    record, own = garage.read_record(), state()
    others = peers.states()
    # A member that dies at this moment must not take this one out of service.
    with suppress(*FAILURES):
        if others and garage.health() != "healthy":
            connect()
    are_all_here = len(others) == MEMBERS - 1
    if MEMBER == 0 and are_all_here and not any(one["complete"] for one in (own, *others.values())):
        garage.note(complete=True)
    if MEMBER == 0 and not own["hasLayout"]:
        # A power cut may also have torn the file of the layout in all members.
        if record["alone"] or (are_all_here and not any(one["hasLayout"] for one in others.values())):
            garage.create_layout()
    has_quorum = garage.health() != "unavailable"
    if record["alone"] and (MEMBERS == 1 or any(one["complete"] for one in others.values())) and has_quorum:
        # This deletes the blocks of uploads that came after the backup's copy of the database.
        garage.repair("blocks")
        garage.note(alone=False)
        caught_up.set()
    # After a restore, Covey starts the others when this member is ready. It has all data.
    if record["alone"]:
        return None
    if not has_quorum:
        return "a majority of the members"
    return None if caught_up.is_set() else "the data of the other members"


def connect():
    """Garage itself tries a lost member ever more rarely, and only at its former address."""
    up = {node["id"] for node in admin("GetClusterStatus")["nodes"] if node["isUp"]}
    for member in others:
        if IDS[member] not in up:
            admin("ConnectClusterNodes", [f"{IDS[member]}@{peers.host_of(member)}:{os.environ['RPC_PORT']}"])


def look_forever():
    global waits_for
    while True:
        try:
            reason = look()
        except NOT_STARTED:
            reason = "its start"
        except FAILURES as error:
            reason = f"Garage: {error}"
        if reason != waits_for:
            garage.say(f"this member waits for {reason}" if reason else "this member is ready")
        waits_for = reason
        time.sleep(1)


def catch_up():
    told = None
    while not caught_up.is_set():
        try:
            if garage.health() != "unavailable":
                peers.catch_up()
                garage.note(complete=True)
                caught_up.set()
        except NOT_STARTED:
            pass
        except (*FAILURES, sqlite3.OperationalError) as error:
            if str(error) != told:
                garage.say(f"this member cannot catch up yet: {error}")
            told = str(error)
        time.sleep(1)


def keep_blocks_forever():
    while True:
        time.sleep(30)
        with suppress(FileNotFoundError):
            backup.keep_blocks()


def block_of(order):
    file = tables.file_of(bytes.fromhex(order["block"]).hex())
    return file.read_bytes() if file else b""


def bucket_of(order):
    if waits_for:
        raise OSError(f"the member waits for {waits_for}")
    return buckets.declare(order, space.has_room() and all(one["hasRoom"] for one in others.values()))


ANSWERS = {
    "/state": lambda _: state(),
    "/page": lambda order: tables.page(order["table"], order["after"]),
    "/digests": lambda order: tables.digests(order["table"], order["keys"]),
    "/block": block_of,
    "/bucket": bucket_of,
}


class Handler(BaseHTTPRequestHandler):
    timeout = 60

    def do_GET(self):
        reason = waits_for
        self.answer(503 if reason else 200, (f"it waits for {reason}" if reason else "ready").encode())

    def do_POST(self):
        wanted = Path("/run/secrets/buckets").read_text() if self.path == "/bucket" else garage.token("peers")
        if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), wanted.encode()):
            return self.answer(403, b"the password is another Garage's")
        try:
            result = ANSWERS[self.path](json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        except (*FAILURES, sqlite3.OperationalError) as error:
            return self.answer(400 if getattr(error, "status", None) == 400 else 503, str(error).encode())
        self.answer(200, result if isinstance(result, bytes) else json.dumps(result).encode())

    def answer(self, status, content):
        with suppress(ConnectionError):
            self.send_response(status)
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

    def log_message(self, *_):
        pass


class Server(socketserver.ThreadingTCPServer):
    allow_reuse_address = True
    request_queue_size = 64


def end_process(failure):
    """A thread that has failed must not be missed in silence. `supervise` starts the process again."""
    traceback.print_exception(failure.exc_value)
    os._exit(1)


threading.excepthook = end_process
# Checks need a port from the node's range, and members one that they know.
servers = [Server((os.environ["HOST"], int(os.environ[port])), Handler) for port in ("PORT_STATUS", "PEER_PORT")]
for work in (catch_up, keep_blocks_forever, *(one.serve_forever for one in servers)):
    threading.Thread(target=work, daemon=True).start()
look_forever()
