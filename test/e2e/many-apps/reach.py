"""Arguments: ways, as JSON. Prints one line for each: "open", an answer's status, or why there is none.

A way has `address` and `port`. With `host` it is a request, and with `servername` one by HTTPS.
"""

import json
import socket
import ssl
import sys


def attempt(address, port, host=None, servername=None):
    connection = socket.create_connection((address, port), timeout=20)
    if host is None:
        return "open"
    if servername is not None:
        # The question is what the server gives, whatever its certificate.
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.check_hostname = False
        context.verify_mode = ssl.CERT_NONE
        connection = context.wrap_socket(connection, server_hostname=servername)
    connection.sendall(f"GET / HTTP/1.1\r\nHost: {host}\r\n\r\n".encode())
    return connection.makefile().readline().split()[1]


for way in sys.argv[1:]:
    try:
        print(attempt(**json.loads(way)))
    except ConnectionRefusedError:
        print("refused")
    except ssl.SSLError as error:
        print(error.reason)
    except OSError as error:
        print(error)
