#!/usr/bin/env python3
"""The agent's commands for volumes on Ceph. Each volume's data is a subvolume with a quota."""

import argparse
import os
import threading

from common import FAILURES, FILE_SYSTEM, Ceph, Refused, need, say
from mounting import MEBIBYTE, keep
from sessions import Sessions, client_of

# The agent gives up after a minute, and does not repeat a command that still runs.
DEADLINE_SECONDS = 55
ceph = Ceph(timeout=20)


def subvolume(verb, **words):
    return ceph.ask_manager(f"fs subvolume {verb}", vol_name=FILE_SYSTEM, **words)


def name_of(path):
    """`path` is /volumes/GROUP/NAME/UUID."""
    return path.split("/")[3]


def names():
    return [one["name"] for one in subvolume("ls")]


def need_room(mib):
    pool = next(one for one in ceph.ask("fs ls") if one["name"] == FILE_SYSTEM)["data_pools"][0]
    free = next(one for one in ceph.ask("df")["pools"] if one["name"] == pool)["stats"]["max_avail"] // MEBIBYTE
    need(mib <= free, f"Ceph has room for {free} MiB, and {mib} more are needed: add disks, or delete data")


def make(prefix, id, mib, owner=None, adopt=None, known=None):
    name, present = adopt or f"{prefix}_{id}", names()
    if adopt:
        need(adopt in present, f"there is no subvolume '{adopt}': correct 'adopt'")
        sessions = Sessions(ceph)
        for one in sessions.where("client_metadata.root=" + subvolume("getpath", sub_name=name)):
            sessions.fence(client_of(one))
        subvolume("resize", sub_name=name, new_size=str(int(mib) * MEBIBYTE), no_shrink=True)
    elif name not in present:
        if known is not None:
            for other in present:
                is_unknown = other.startswith(f"{prefix}_") and other[-16:] not in known.split(",")
                need(not is_unknown, f"it has earlier data of this volume: set 'adopt' to '{other}', or remove that")
        need_room(int(mib))
        uid, _, gid = (owner or "0").partition(":")
        rights = {"uid": int(uid), "gid": int(gid or uid), "mode": "755" if owner else "777"}
        subvolume("create", sub_name=name, size=int(mib) * MEBIBYTE, **rights)
    say(subvolume("getpath", sub_name=name))


def grow(path, mib):
    need_room(int(mib) - subvolume("info", sub_name=name_of(path))["bytes_quota"] // MEBIBYTE)
    subvolume("resize", sub_name=name_of(path), new_size=str(int(mib) * MEBIBYTE))


def snapshots(name):
    return [one["name"] for one in subvolume("snapshot ls", sub_name=name)]


def snapshot(path, label):
    if label not in snapshots(name_of(path)):
        subvolume("snapshot create", sub_name=name_of(path), snap_name=label)


def drop_snapshot(path, label):
    subvolume("snapshot rm", sub_name=name_of(path), snap_name=label, force=True)


def remove(id):
    """An adopted subvolume does not have this id in its name, so it stays."""
    for name in names():
        if name.endswith(f"_{id}"):
            for label in snapshots(name):
                subvolume("snapshot rm", sub_name=name, snap_name=label, force=True)
            subvolume("rm", sub_name=name, force=True)


def fence(client):
    Sessions(ceph).fence(client)


def end(failure=None):
    """Ceph's libraries would wait for dead servers when they close."""
    if failure:
        say(failure)
    os._exit(1 if failure else 0)


def main():
    verbs = {"make": make, "grow": grow, "snapshot": snapshot, "drop-snapshot": drop_snapshot}
    verbs.update(remove=remove, fence=fence, mount=keep)
    parser = argparse.ArgumentParser(argument_default=argparse.SUPPRESS)
    parser.add_argument("verb", choices=verbs)
    parser.add_argument("words", nargs="+")
    for option in ("--owner", "--adopt", "--known"):
        parser.add_argument(option)
    options = vars(parser.parse_args())
    verb, words = options.pop("verb"), options.pop("words")
    if verb != "mount":
        timer = threading.Timer(DEADLINE_SECONDS, end, [f"Ceph has not finished '{verb}' within {DEADLINE_SECONDS} s"])
        timer.daemon = True
        timer.start()
    try:
        verbs[verb](*words, **options)
    except FAILURES as error:
        end(error if isinstance(error, Refused) else f"Ceph does not answer: {error}")
    end()


main()
