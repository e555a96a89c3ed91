"""Runs a monitor. An empty one waits until the coordinator tells it to found the Ceph, or to join it."""

import json
import os
import re
import shutil
import sys
import threading
import time
import uuid
from pathlib import Path

import door
import health
import keys
from common import OWNER, RUN, Ceph, Daemon, Refused, configure, end_on_term, get_ready
from common import need, persist, run, say, secret, try_for, write

NAME = "m" + os.environ["COVEY_MEMBER"]
HOST = os.environ["HOST"]
STORE = Path("/data/monitor")
ORDERS = {"osd down", "osd out", "osd in", "mds fail", "mgr fail", "mon remove"}
# Docker stops all containers at once when it stops itself. The node's other daemons sign off meanwhile.
LINGER_SECONDS = 3
# An election would delay a metadata server's failover until Docker has killed the node's tasks, after 10 s.
FAILOVER_SECONDS = 5

ceph = Ceph(timeout=3)
patient = Ceph(timeout=30)
changing = threading.Lock()
daemon = None
managers = {}


def facts():
    path = STORE / "covey.json"
    return json.loads(path.read_text()) if path.exists() else {}


def state():
    known = facts()
    if not known:
        return {"name": NAME, "state": "empty"}
    word = "moved" if known["address"] != HOST else "member" if known.get("hasJoined") else "joining"
    return {"name": NAME, "state": word, "fsid": known["fsid"]}


def users(kind):
    admin, volumes = (keys.derive(secret(name), kind) for name in ("ceph-key", "ceph-volumes-key"))
    mounts = keys.keyring(keys.user_for("volumes", kind), volumes, keys.OF_VOLUMES)
    return keys.keyring("client.admin", admin, keys.ALL) + mounts


def own_keyring(key):
    return keys.keyring("mon.", key, {"mon": "allow *"})


def make_store(fsid, monitors_key):
    """Needs the map in /run/ceph/monmap. The store gets its name when it is whole, and an earlier one is kept."""
    draft = Path("/data/draft")
    shutil.rmtree(draft, ignore_errors=True)
    write(RUN / "first-keys", own_keyring(monitors_key) + users(keys.type_of(monitors_key)))
    configure()
    files = ["--monmap", RUN / "monmap", "--keyring", RUN / "first-keys"]
    run("ceph-mon", "--mkfs", "--id", NAME, "--mon-data", draft, "--public-addr", HOST, *files)
    write(draft / "covey.json", json.dumps({"fsid": fsid, "address": HOST}))
    run("chown", "-R", f"{OWNER}:{OWNER}", draft)
    run("sync", "--file-system", draft)
    if STORE.exists():
        shutil.rmtree("/data/former", ignore_errors=True)
        STORE.rename("/data/former")
    draft.rename(STORE)
    run("sync", "/data")
    start()


def found(name):
    with changing:
        need(name == NAME and not STORE.exists(), f"monitor {NAME} is not empty")
        fsid = str(uuid.uuid4())
        say(f"founding the Ceph {fsid}")
        addresses = f"[v2:{HOST}:3300,v1:{HOST}:6789]"
        options = ["--create", "--clobber", "--enable-all-features", "--fsid", fsid, "--addv", NAME, addresses]
        run("monmaptool", *options, RUN / "monmap")
        key = run("ceph-authtool", "--gen-print-key").strip()
        check_type(key)
        make_store(fsid, key)


def check_type(key):
    """A store with keys that its map does not allow would refuse everybody for ever."""
    listed = re.search(r"^auth_allowed_ciphers (.*)$", run("monmaptool", "--print", RUN / "monmap"), re.MULTILINE)
    allowed = re.findall(r"\w+", listed[1]) if listed else [keys.OLD]
    rule = f"this image's Ceph allows only keys of type {', '.join(allowed)}, which Covey cannot make"
    need(keys.type_of(key) in allowed, f"{rule}: leave 'image' out, or upgrade Covey")


def admit(name):
    with changing:
        known, own = patient.ask("mon dump"), state()
        is_listed = any(one["name"] == NAME for one in known["mons"])
        is_outside = own["state"] in ("empty", "moved") or (own["state"] == "member" and not is_listed)
        need(name == NAME and is_outside, f"monitor {NAME} has joined")
        need(own.get("fsid", known["fsid"]) == known["fsid"], f"monitor {NAME} has the data of another Ceph")
        say("joining the other monitors")
        stop()
        for one in known["mons"]:
            if one["name"] == NAME or one["addr"].startswith(f"{HOST}:"):
                patient.ask("mon remove", name=one["name"])
        run("ceph", "mon", "getmap", "-o", RUN / "monmap")
        make_store(known["fsid"], patient.ask("auth get", entity="mon.")[0]["key"])


def start():
    global daemon
    daemon = Daemon("ceph-mon", "--id", NAME, "--mon-data", STORE, "--public-addr", HOST)


def stop():
    if daemon:
        daemon.stop()


def stop_after_failover():
    def wait():
        while health.lacks_metadata(ceph.ask("status")):
            time.sleep(0.2)

    try_for(FAILOVER_SECONDS, wait)
    stop()


def join():
    need(daemon, "it waits for the coordinator to admit it; its standing problems say why")
    status = json.loads(run("ceph", "daemon", RUN / f"ceph-mon.{NAME}.asok", "mon_status"))
    need(status["state"] in ("leader", "peon"), f"it is not in a quorum, but {status['state']}")
    write(STORE / "covey.json", json.dumps({**facts(), "hasJoined": True}), OWNER)
    # The keys follow from the cluster's token, so kept monitors get new ones in a new cluster.
    configure()
    as_monitor = ["--name", "mon.", "--keyring", STORE / "keyring"]
    run("ceph", *as_monitor, "auth", "import", "-i", "-", given=users(keys.preferred_by(status["monmap"])), timeout=20)


def observe():
    """The map of the managers is large, so it is read only when it has changed."""
    global managers
    if ceph.ask("mgr stat")["epoch"] != managers.get("epoch"):
        dump = ceph.ask("mgr dump")
        managers = {key: dump[key] for key in ("epoch", "active_name", "active_addrs")}
    return {
        "managers": managers,
        "status": ceph.ask("status"),
        "monitors": ceph.ask("mon dump"),
        "osds": ceph.ask("osd dump")["osds"],
        "tree": ceph.ask("osd tree")["nodes"],
        "fileSystems": ceph.ask("fs dump")["filesystems"],
        "slots": ceph.ask("config-key dump", key="covey/osd/"),
    }


def command(prefix, words):
    need(prefix in ORDERS, f"'{prefix}' is not an order of the coordinator")
    ceph.ask(prefix, **words)


def purge(id, uuid):
    """Ceph cannot vouch for an OSD that never ran, and such a one has no data."""
    osd = next((one for one in patient.ask("osd dump")["osds"] if one["uuid"] == uuid and one["osd"] == id), None)
    need(osd and not osd["up"], f"osd.{id} is gone, or runs")
    if osd["up_from"] > 0:
        need(id in patient.ask_manager("osd safe-to-destroy", ids=[str(id)])["safe_to_destroy"], f"osd.{id} has data")
    patient.ask_manager("osd purge", id=id, force=True)
    patient.ask("config-key rm", key=f"covey/osd/{uuid}")
    for node in patient.ask("osd tree")["nodes"]:
        if node["type"] == "host" and not node["children"]:
            patient.ask("osd crush remove", name=node["name"])


def may_stop():
    if any(one["name"] == NAME for one in patient.ask("mon dump")["mons"]):
        need(os.environ["COVEY_STOP_REASON"] != "shrink", "the coordinator has not yet taken it out of the quorum")
        patient.ask("mon ok-to-stop", ids=[NAME])


if sys.argv[1:] == ["may-stop"]:
    try:
        may_stop()
    except Refused as error:
        sys.exit(str(error))
    sys.exit()
end_on_term(stop_after_failover, LINGER_SECONDS)
persist(configure)
if state()["state"] in ("joining", "member"):
    start()
get_ready(join)
door.serve({"state": state, "found": found, "admit": admit, "observe": observe, "command": command, "purge": purge})
