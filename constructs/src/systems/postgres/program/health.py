# Answers Covey's checks. Patroni's own /replica also passes for a replica that does not replicate.

import contextlib
import http.server
import threading
import time

from data import say
from rules import CURRENT_WITHIN_S, NEVER

# Covey gives a backup's check a minute.
CATCH_UP_S = 45


class Health:
    def __init__(self):
        self.changed = threading.Condition()
        self.why = "it starts"
        self.current_at = NEVER
        self.is_replica = False

    def set(self, why, current_at=NEVER, is_replica=False):
        # `why` the member is not ready, or None. It has all commits before `current_at`.
        if why != self.why:
            say(f"not ready: {why}" if why else "ready")
        with self.changed:
            self.why, self.current_at, self.is_replica = why, current_at, is_replica
            self.changed.notify_all()

    def refusal(self, path):
        # Why the check of this path fails. None: it passes.
        asked_at = time.monotonic()
        is_fresh = asked_at - self.current_at <= CURRENT_WITHIN_S
        if path == "/replica":
            return None if self.is_replica and is_fresh else self.why or "it is no replica"
        if path == "/current":
            return self.await_commits(asked_at)
        return self.why or (None if is_fresh else "it is not current")

    def await_commits(self, asked_at):
        # A member that a snapshot has paused gets time to catch up. One that was never current does not.
        with self.changed:
            if self.current_at == NEVER:
                return self.why
            if self.changed.wait_for(lambda: self.current_at >= asked_at, CATCH_UP_S):
                return None
            return self.why or f"it has not caught up with a primary within {CATCH_UP_S} s"

    def serve(self, address, on_end):
        health = self

        class Handler(http.server.BaseHTTPRequestHandler):
            timeout = 10

            def do_GET(self):
                why = health.refusal(self.path)
                # A probe hangs up when it has read the status.
                with contextlib.suppress(OSError):
                    self.send_response(503 if why else 200)
                    self.end_headers()
                    self.wfile.write((why or "ok").encode())

            def log_message(self, *_):
                pass

        server = http.server.ThreadingHTTPServer(address, Handler)

        def run():
            try:
                server.serve_forever()
            finally:
                on_end()

        threading.Thread(target=run, daemon=True).start()
