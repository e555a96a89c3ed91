"""Puts basic authentication before Storm's UI, which brings no login that works without Kerberos."""

import base64
import hmac
import http.client
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

PASSED_ON = ("Content-Type", "Content-Encoding", "Location", "Cache-Control", "Last-Modified")


class Login(ThreadingHTTPServer):
    def __init__(self, address, ui_port, user, password):
        super().__init__(address, Visitor)
        self.ui_port = ui_port
        self.authorization = b"Basic " + base64.b64encode(user + b":" + password)


class Visitor(BaseHTTPRequestHandler):
    """It passes on only GET: a browser would send its login along with a POST that another site has forged."""

    timeout = 60

    def do_GET(self):
        if not hmac.compare_digest(self.headers.get("Authorization", "").encode(), self.server.authorization):
            return self.answer(401, [("WWW-Authenticate", "Basic realm=Storm, charset=UTF-8")], b"")
        ui = http.client.HTTPConnection("127.0.0.1", self.server.ui_port, timeout=self.timeout)
        try:
            ui.request("GET", self.path, headers={"Host": self.headers.get("Host", "localhost")})
            page = ui.getresponse()
            self.answer(page.status, [(name, page.getheader(name)) for name in PASSED_ON], page.read())
        except (OSError, http.client.HTTPException):
            self.answer(502, [], b"Storm's UI does not answer\n")
        finally:
            ui.close()

    def answer(self, status, headers, body):
        self.send_response(status)
        for name, value in [*headers, ("Content-Length", len(body))]:
            if value is not None:
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        pass
