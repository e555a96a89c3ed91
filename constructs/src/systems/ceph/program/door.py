"""Takes the coordinator's questions and orders. Each is signed, so that no secret crosses the network."""

import hmac
import json
import os
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from common import FAILURES, secret

MOST_BYTES = 1 << 20
VALID_SECONDS = 120


def serve(verbs):
    """`verbs` maps each verb to a function, which gets the request's other fields as arguments."""
    key = secret("ceph-door").encode()

    class Door(BaseHTTPRequestHandler):
        timeout = 10

        def do_POST(self):
            length = self.headers.get("Content-Length", "")
            body = self.rfile.read(min(int(length), MOST_BYTES)) if length.isdecimal() else b""
            expected = hmac.new(key, body, "sha256").hexdigest()
            if not hmac.compare_digest(expected.encode(), self.headers.get("Signature", "").encode()):
                return self.answer(403, "the signature is wrong")
            request = json.loads(body)
            if abs(time.time() - request.pop("atMs") / 1000) > VALID_SECONDS:
                return self.answer(403, f"the nodes' clocks differ by more than {VALID_SECONDS} s")
            try:
                self.answer(200, verbs[request.pop("verb")](**request))
            except FAILURES as error:
                self.answer(409, str(error))

        def answer(self, status, value):
            try:
                self.send_response(status)
                self.end_headers()
                self.wfile.write(json.dumps(value).encode())
            except ConnectionError:
                pass

        def log_message(self, *_):
            pass

    ThreadingHTTPServer((os.environ["HOST"], int(os.environ["DOOR_PORT"])), Door).serve_forever()
