"""Starts Storm's UI on a port that the container does not publish, and the login before it."""

import os
import socket
import sys
import threading
from pathlib import Path
from subprocess import call

import java
from login import Login

PORT, UI_PORT = 8080, 8081

if sys.argv[1:] == ["answers"]:
    socket.create_connection(("127.0.0.1", UI_PORT), 3).close()
    sys.exit()
java.configure({"ui.port": UI_PORT, "ui.actions.enabled": False})
password = Path("/run/secrets/storm-web-password").read_bytes()
login = Login(("", PORT), UI_PORT, os.environ["WEB_USER"].encode(), password)
threading.Thread(target=login.serve_forever, daemon=True).start()
sys.exit(call(java.daemon_command("ui", "org.apache.storm.daemon.ui.UIServer", ["lib-webapp"])))
