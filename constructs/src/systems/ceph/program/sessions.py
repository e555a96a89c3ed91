"""Lists the mounts of the file system, and locks them out."""

import errno
import json
import queue
import threading
import time

import cephfs
from common import FILE_SYSTEM, answer_of

# Longer than any ticket that the client may still hold. Ceph's default is one hour.
LOCKED_SECONDS = 365 * 24 * 3600
ANSWERS_WITHIN_SECONDS = 2


class Sessions:
    def __init__(self, ceph):
        self.ceph = ceph
        self.client = cephfs.LibCephFS(rados_inst=ceph.connected())
        self.client.init()

    def tell(self, prefix, **words):
        """Asks every rank, and waits while one has no server or changes its server."""
        while True:
            ranks = self.ceph.ask("fs get", fs_name=FILE_SYSTEM)["mdsmap"]
            servers = [ranks["info"][f"gid_{gid}"] for gid in ranks["up"].values()]
            # A server that still reads its journal does not know all sessions yet.
            if (
                not ranks["failed"]
                and servers
                and all(one["state"] not in ("up:replay", "up:resolve") for one in servers)
            ):
                request = json.dumps({"prefix": prefix, "format": "json", **words})
                answers = [self.send(str(one["gid"]), request) for one in servers]
                if all(code == 0 for code, _, _ in answers):
                    return [answer_of(prefix, *one) for one in answers]
            time.sleep(0.1)

    def send(self, server, request):
        """A command to a server that has just died never returns, so it is left to its thread."""
        answers = queue.SimpleQueue()
        threading.Thread(target=lambda: answers.put(self.client.mds_command(server, request, b"")), daemon=True).start()
        try:
            return answers.get(timeout=ANSWERS_WITHIN_SECONDS)
        except queue.Empty:
            return -errno.ETIMEDOUT, b"", ""

    def close(self):
        self.client.shutdown()
        self.ceph.connected().shutdown()

    def where(self, condition):
        return [one for rank in self.tell("session ls", filters=[condition]) for one in rank]

    def fence(self, client):
        """The blocklist stops the OSDs. A metadata server that ends the session makes all others wait for that list."""
        id, address = client.split("@")
        self.block(address)
        # A new server waits 45 s for each silent mount, and that host may have had others.
        for one in self.where("reconnecting=true"):
            if host_of(client_of(one)) == host_of(client):
                self.block(client_of(one).split("@")[1])
        while self.where(f"id={id}"):
            time.sleep(0.1)

    def block(self, address):
        self.ceph.ask("osd blocklist", blocklistop="add", addr=address, expire=float(LOCKED_SECONDS))


def host_of(client):
    return client.split(":")[-2].split("@")[-1]


def client_of(session):
    """`inst` is such as "client.4123 v1:10.0.0.1:0/5678"."""
    return f"{session['id']}@{session['inst'].split()[-1]}"
