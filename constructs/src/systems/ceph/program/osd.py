"""Runs the OSDs of one node. It formats a disk only if that is empty and the coordinator has admitted it."""

import json
import os
import shutil
import subprocess
import sys
import threading
import time
import uuid as uuids
from pathlib import Path

import disks
import door
import keys
from common import FAILURES, NODE, OWNER, RUN, Ceph, Daemon, Refused
from common import end_on_term, get_ready, need, persist, report, run, say, write

HOST = os.environ["HOST"]
FILE = Path("/data/block")
ASKED = RUN / "asked"
ceph = Ceph(timeout=30)


def osd_of(uuid):
    return next((one for one in ceph.ask("osd dump")["osds"] if one["uuid"] == uuid), None)


def label_of(path):
    try:
        return disks.osd_uuid(path)
    except OSError:
        return None


def is_osd_missed():
    """Whether Ceph expects an OSD on one of this node's disks that none of them has."""
    slots, held = {one.slot for one in own}, {label_of(one.path) for one in own}
    known = {key.split("/")[-1] for key, slot in ceph.ask("config-key dump", key="covey/osd/").items() if slot in slots}
    return any(one["uuid"] in known - held and one["up_from"] > 0 for one in ceph.ask("osd dump")["osds"])


class Disk:
    """`slot` is the disk's name in the program."""

    def __init__(self, slot, path):
        self.slot, self.path = slot, path
        self.seen = {"state": "busy"}
        self.daemon = None
        self.lock = threading.Lock()

    def refuse(self, why):
        self.seen = {"state": "refused", "why": f"{self.path} on node {NODE} {why}"}

    def look(self):
        try:
            uuid = disks.osd_uuid(self.path)
        except OSError as error:
            return self.refuse(f"cannot be read ({error.strerror}); name another disk in its place")
        if uuid:
            return self.take(uuid)
        if why := self.explain(disks.explain_taken(self.path)):
            return self.refuse(why)
        self.seen = {"state": "empty"}

    def explain(self, taken):
        return disks.explain_refusal(self.path, taken, disks.may_change(self.path) and is_osd_missed())

    def take(self, uuid):
        osd = osd_of(uuid)
        if not osd:
            self.refuse(self.explain("holds an OSD that this Ceph does not have"))
            self.seen["uuid"] = uuid
        elif osd["up_from"] == 0 and "ready" not in self.label():
            say(f"the format of {self.path} was cut short")
            disks.wipe(self.path)
            self.look()
        else:
            self.start(osd["osd"], uuid)

    def label(self):
        return next(iter(json.loads(run("ceph-bluestore-tool", "show-label", "--dev", self.path)).values()))

    def folder(self, id):
        folder = RUN / f"osd-{id}"
        shutil.rmtree(folder, ignore_errors=True)
        folder.mkdir()
        (folder / "block").symlink_to(self.path)
        os.chown(self.path, OWNER, OWNER)
        return folder

    def start(self, id, uuid):
        """The label has all that an OSD's folder holds, so a disk needs nothing of its node."""
        ceph.ask("config-key set", key=f"covey/osd/{uuid}", val=self.slot)
        folder = self.folder(id)
        run("ceph-bluestore-tool", "prime-osd-dir", "--dev", self.path, "--path", folder, "--no-mon-config")
        run("chown", "-hR", f"{OWNER}:{OWNER}", folder)
        place = ["--public-addr", HOST, "--crush-location", f"root=default host={NODE}"]
        self.daemon = Daemon("ceph-osd", "--id", id, "--osd-data", folder, "--keyring", folder / "keyring", *place)
        self.seen = {"state": "osd", "uuid": uuid, "id": id}

    def format(self):
        uuid, key = str(uuids.uuid4()), run("ceph-authtool", "--gen-print-key").strip()
        need(not disks.explain_taken(self.path), f"{self.path} is not empty")
        say(f"formatting {self.path}")
        ceph.ask("config-key set", key=f"covey/osd/{uuid}", val=self.slot)
        id = ceph.ask("osd new", json.dumps({"cephx_secret": key}).encode(), uuid=uuid)["osdid"]
        folder = self.folder(id)
        write(folder / "keyring", keys.keyring(f"osd.{id}", key))
        options = ["--osd-uuid", uuid, "--osd-data", folder, "--keyring", folder / "keyring", "--keyfile", "-"]
        run("ceph-osd", "--mkfs", "--id", id, *options, given=key)
        self.start(id, uuid)

    def change(self, work):
        """The disk is busy meanwhile. After a failure, what it holds decides."""
        with self.lock:
            try:
                work()
            except FAILURES as error:
                say(f"{self.path}: {error}")
                time.sleep(10)
            if not self.daemon:
                persist(self.look)

    def admit(self):
        if self.seen["state"] == "empty":
            self.seen = {"state": "busy"}
            self.format()

    def retire(self):
        id = self.seen.get("id")
        if id is None or id not in ceph.ask_manager("osd safe-to-destroy", ids=[str(id)])["safe_to_destroy"]:
            return
        say(f"osd.{id} has no data left, so {self.path} is cleared")
        self.seen = {"state": "busy"}
        self.stop()
        disks.wipe(self.path)

    def stop_if_purged(self):
        if self.daemon and not osd_of(self.seen["uuid"]):
            self.stop()

    def stop(self):
        daemon, self.daemon = self.daemon, None
        if daemon:
            daemon.stop()


def own_disks():
    if "DISKS" in os.environ:
        # A disk that is listed under two names is being renamed, and goes by the name that cannot change.
        paths = sorted(json.loads(os.environ["DISKS"]), key=disks.may_change, reverse=True)
        return [Disk(f"{NODE}:{path}", path) for path in {os.stat(one).st_rdev: one for one in paths}.values()]
    if not FILE.exists():
        # An image's own file system takes a part of the volume, and Covey calls one with 90 % nearly full.
        run("fallocate", "--length", f"{int(os.environ['COVEY_MEMBER_MIB']) * 4 // 5}MiB", "/data/draft")
        Path("/data/draft").rename(FILE)
    return [Disk(f"member {os.environ['COVEY_MEMBER']}", FILE)]


def state(wanted):
    """Notes for `may-stop`, which runs as a process of its own, what the coordinator wants."""
    running = {one.slot: one.seen["id"] for one in own if "id" in one.seen}
    write(RUN / "osds", json.dumps({"ids": list(running.values()), "leaving": sorted(set(running) - set(wanted))}))
    return [{"slot": one.slot, **one.seen} for one in own]


def order(work):
    def begin(slot):
        for disk in own:
            if disk.slot == slot and not disk.lock.locked():
                threading.Thread(target=disk.change, args=[lambda disk=disk: work(disk)]).start()

    return begin


def is_up():
    for disk in own:
        need(disk.seen["state"] != "refused", disk.seen.get("why"))
        need(disk.seen["state"] != "busy", f"{disk.path} is being prepared")
        need("uuid" not in disk.seen or (osd_of(disk.seen["uuid"]) or {}).get("up"), f"the OSD on {disk.path} starts")


def watch():
    """Takes a disk that somebody has cleared, and lets go of a failed one that Ceph has given up."""
    while True:
        for disk in own:
            if disk.seen["state"] == "refused" or (disk.daemon and disk.daemon.has_failed):
                disk.change(disk.stop_if_purged)
        report("disks", "; ".join(one.seen["why"] for one in own if "why" in one.seen), 2)
        time.sleep(5)


def need_spared(ids):
    if ids:
        try:
            ceph.ask_manager("osd ok-to-stop", ids=[str(one) for one in ids])
        except Refused as error:
            raise Refused(f"without its OSDs some data would have too few copies to be written ({error})") from error


def may_stop():
    path = RUN / "osds"
    need(path.exists() and time.time() - path.stat().st_mtime < 20, "the coordinator does not answer")
    osds = json.loads(path.read_text())
    is_leaving = osds["leaving"] or (osds["ids"] and os.environ["COVEY_STOP_REASON"] == "shrink")
    need(not is_leaving, "Ceph copies the data of its disks to the others; the standing problems say how far it is")
    need_spared(osds["ids"])
    ASKED.touch()


def stop():
    """A node that is taken out of the program is not asked, so it waits here. A destroy ends the file system first."""
    was_asked = ASKED.exists() and time.time() - ASKED.stat().st_mtime < 30
    while not was_asked:
        try:
            # The monitors keep the last metadata server in their list, and only call it laggy.
            if all("laggy" in one["status"] for one in ceph.ask("status")["fsmap"]["by_rank"]):
                break
        except FAILURES:
            break
        try:
            need_spared([one.seen["id"] for one in own if "id" in one.seen])
            break
        except Refused as error:
            say(f"it does not stop yet: {error}")
            time.sleep(5)
    for disk in own:
        disk.stop()


def clear(path="", *options):
    """Makes a disk count as empty. Its own process finds that within seconds, and formats it."""
    listed = json.loads(os.environ.get("DISKS", "[]"))
    need(path in listed, f"'{path}' is not a disk of node {NODE} in the program, which has {listed}")
    need(disks.explain_taken(path) != disks.IN_USE, f"{path} is in use, so it is not cleared")
    need(not osd_of(label_of(path)), f"{path} holds an OSD of this Ceph; take it out of the program instead")
    found = subprocess.run(["blkid", "--probe", path], capture_output=True, text=True, timeout=60).stdout.strip()
    found = found or f"{path} has no known file system"
    need(options == ("--yes",), f"{found}\nNothing was changed. With --yes, all data on it is lost.")
    disks.wipe(path)
    say(f"{path} is cleared")


if sys.argv[1:]:
    try:
        {"may-stop": may_stop, "clear": clear}[sys.argv[1]](*sys.argv[2:])
    except FAILURES as error:
        sys.exit(str(error))
    sys.exit()
own = []
end_on_term(stop)
own = persist(own_disks)
for one in own:
    threading.Thread(target=one.change, args=[lambda: None], daemon=True).start()
threading.Thread(target=watch, daemon=True).start()
get_ready(is_up)
door.serve({"state": state, "admit": order(Disk.admit), "retire": order(Disk.retire)})
