"""The settings of this member, and the way to its own Garage."""

import hashlib
import http.client
import json
import os
import socket
import threading
from pathlib import Path
from urllib.parse import urlencode

MEMBER = int(os.environ.get("COVEY_MEMBER", "0"))
MEMBERS = int(os.environ["MEMBERS"])
RESTORE = os.environ.get("COVEY_RESTORE_ID", "")
# Members talk only within one line of data, so one that has missed a restore cannot bring its data back in.
LINE = f"{MEMBERS}/{RESTORE}"

DATA = Path("/data")
META = DATA / "meta"
DATABASE = META / "db.sqlite"
BLOCKS = DATA / "blocks"
RECORD = DATA / "covey.json"
CONFIG = Path(os.environ["GARAGE_CONFIG_FILE"])
ADMIN_SOCKET = "/tmp/admin.sock"

# Ed25519's public keys for the seeds of 32 bytes 0, 1 and 2. They are only names, because rpc_secret
# admits a member. A replaced member has the name of its predecessor, so the layout never changes.
IDS = [
    "3b6a27bcceb6a42d62a3a8d02a6f0d73653215771de243a63ac048a18b59da29",
    "8a88e3dd7409f195fd52db2d3cba5d72ca6709bf1d94121bf3748801b40f6f5c",
    "8139770ea87d175f56a35466c34c7ecccb8d8a91b4ee37a25df60f5b8fc9b394",
][:MEMBERS]

# A call that is refused, cut or too slow raises one of these.
FAILURES = (OSError, http.client.HTTPException)


class Refusal(OSError):
    def __init__(self, status, text):
        super().__init__(text)
        self.status = status


def say(text):
    print(f"covey: {text}", flush=True)


def token(purpose):
    secret = Path("/run/secrets/members").read_text()
    return hashlib.sha256(f"{purpose}:{LINE}:{secret}".encode()).hexdigest()


def exchange(connection, path, body, authorization):
    """Returns the bytes of the answer. A body of None makes the request a GET."""
    try:
        method, text = ("GET", None) if body is None else ("POST", json.dumps(body))
        connection.request(method, path, text, {"Authorization": authorization})
        answer = connection.getresponse()
        content = answer.read()
    finally:
        connection.close()
    if answer.status >= 300:
        raise Refusal(answer.status, content.decode(errors="replace"))
    return content


class AdminConnection(http.client.HTTPConnection):
    def connect(self):
        self.sock = socket.socket(socket.AF_UNIX)
        self.sock.settimeout(self.timeout)
        self.sock.connect(ADMIN_SOCKET)


def admin(call, body=None, **query):
    """Garage checks the token by Argon2, which takes 20 ms of a core. So a member at rest makes hardly any call."""
    path = f"/v2/{call}?{urlencode(query)}"
    return json.loads(exchange(AdminConnection("garage", timeout=30), path, body, f"Bearer {token('admin')}"))


def health():
    """`healthy`, `degraded`, or `unavailable` without a quorum. This question needs no token."""
    try:
        text = exchange(AdminConnection("garage", timeout=30), "/health", None, "")
    except Refusal as refusal:
        if refusal.status != 503:
            raise
        return "unavailable"
    return "healthy" if b"fully operational" in text else "degraded"


def repair(kind, member=MEMBER):
    admin("LaunchRepairOperation", {"repairType": kind}, node=IDS[member])


def create_layout():
    """Each member is a zone and holds everything, so the capacities only have to be equal."""
    roles = [{"id": one, "zone": f"member-{number}", "capacity": 10**12, "tags": []} for number, one in enumerate(IDS)]
    admin("UpdateClusterLayout", {"roles": roles})
    admin("ApplyClusterLayout", {"version": 1})


def write_durably(path, content):
    path.parent.mkdir(parents=True, exist_ok=True)
    # Garage ignores files with this ending among its blocks.
    partial = path.with_suffix(f".tmp{os.getpid()}")
    with partial.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    partial.replace(path)
    folder = os.open(path.parent, os.O_RDONLY)
    try:
        os.fsync(folder)
    finally:
        os.close(folder)


def read_record():
    """`complete`: the volume has had all data once. `alone`: it was restored, and no other member has joined."""
    try:
        return json.loads(RECORD.read_text())
    except FileNotFoundError:
        return {"members": MEMBERS, "restore": RESTORE, "complete": MEMBERS == 1, "alone": False}


noting = threading.Lock()


def note(**changes):
    with noting:
        write_durably(RECORD, json.dumps(read_record() | changes).encode())
