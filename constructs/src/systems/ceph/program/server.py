"""Runs a manager or a metadata server. Neither keeps anything on its node."""

import os
import signal
import sys

from common import FILE_SYSTEM, NODE, OWNER, RUN, Ceph, Daemon, end_on_term, get_ready, need, persist, try_for, write

# Ceph refuses the name of a metadata server that begins with a digit.
NAME = f"at-{NODE}"
ceph = Ceph()


def prepare_manager():
    ceph.ask("config set", who="mgr", name=f"mgr/prometheus/{NAME}/server_port", value=os.environ["PORT"], force=True)
    ceph.ask("config set", who="mgr", name=f"mgr/prometheus/{NAME}/server_addr", value=os.environ["HOST"], force=True)
    return ceph.key_for(f"mgr.{NAME}", mon="allow profile mgr", osd="allow *", mds="allow *")


def check_manager():
    managers = ceph.ask("mgr dump")
    names = [managers["active_name"], *(one["name"] for one in managers["standbys"])]
    need(managers["available"] and NAME in names, "the manager is loading its modules")


def prepare_metadata():
    if not any(one["name"] == FILE_SYSTEM for one in ceph.ask("fs ls")):
        need(ceph.ask("osd stat")["num_up_osds"] >= 3, "it waits for OSDs on three nodes")
        pools = {kind: f"{FILE_SYSTEM}.{kind}" for kind in ("metadata", "data")}
        for pool in pools.values():
            ceph.ask("osd pool create", pool=pool, pg_num=16)
        ceph.ask("fs new", fs_name=FILE_SYSTEM, **pools)
    # The standby follows the journal, so it takes over sooner.
    ceph.ask("fs set", fs_name=FILE_SYSTEM, var="allow_standby_replay", val="true")
    return ceph.key_for(f"mds.{NAME}", mon="profile mds", mgr="profile mds", mds="allow *", osd="allow *")


def check_metadata():
    dump = ceph.ask("fs dump")
    ranked = [one for each in dump["filesystems"] for one in each["mdsmap"]["info"].values()]
    need(any(one["state"] == "up:active" for one in ranked), "the file system waits for a server, or for its OSDs")
    need(any(one["name"] == NAME for one in [*ranked, *dump["standbys"]]), "it has not registered yet")


def stop():
    daemon.stop()
    # A metadata server signs off by itself. A manager does not, and a new metadata server would wait for its mounts.
    if kind == "mgr":
        try_for(3, lambda: ceph.ask("mgr fail", who=NAME))


kind = sys.argv[1]
prepare, check = {"mgr": (prepare_manager, check_manager), "mds": (prepare_metadata, check_metadata)}[kind]
end_on_term()
write(RUN / "own-key", persist(prepare), OWNER)
options = [f"--{kind}-data", RUN, "--keyring", RUN / "own-key", "--public-addr", os.environ["HOST"]]
daemon = Daemon(f"ceph-{kind}", "--id", NAME, *options)
end_on_term(stop)
get_ready(check)
signal.pause()
