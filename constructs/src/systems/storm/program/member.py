"""The steps of a nimbus: member.py STEP. A side process answers its checks, which costs less than a command."""

import os
import subprocess
import sys
import threading
import time
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from itertools import count, takewhile
from pathlib import Path

import java
from nimbus import Nimbus, Refused, blobs_of, leader, say

HOST = os.environ["HOST"]
MEMBERS = int(os.environ["MEMBERS"])
OWN = Nimbus(HOST)


def nimbus_of(member):
    return Nimbus(f"{os.environ['STORM_NAME']}--{member}.service.consul")


def other_nimbuses():
    """While the number of nimbuses shrinks, a member that is about to leave may have the only copy of some code."""
    declared = [nimbus_of(member) for member in range(MEMBERS) if member != int(os.environ["COVEY_MEMBER"])]
    return [*declared, *takewhile(Nimbus.answers, map(nimbus_of, count(MEMBERS)))]


def start():
    java.configure(
        {
            "storm.local.hostname": HOST,
            "storm.local.dir": "/data",
            "topology.min.replication.count": min(MEMBERS, 2),
        }
    )
    subprocess.run(["/program/supervise", "--always", "python3", __file__, "watch"], check=True)
    # A nimbus that is elected at its start without a topology's code often crashes before it can refuse.
    if not blobs_here() and not other_nimbuses() and not has_leader():
        say("the only nimbus has no code; removing any topologies that ZooKeeper lists")
        remove_lacking()
    while lost():
        time.sleep(2)
    java.become(java.daemon_command("nimbus", "org.apache.storm.daemon.nimbus.Nimbus"))


def has_leader():
    with suppress(OSError):
        return bool(leader())
    return False


def topologies(asked=OWN):
    # A follower that is asked downloads what it lacks, and so collides with its own copying.
    with suppress(OSError):
        return Nimbus(asked.leader_host()).topologies()
    return asked.topologies()


def blobs_here():
    # Nimbus counts a copy from the start of its download. The file appears at the end.
    return {path.parent.name.removeprefix("data_") for path in Path("/data/blobs").glob("*/data_*/data")}


def lacking_here(listed):
    here = blobs_here()
    return {one.id for one in listed if not here.issuperset(blobs_of(one))}


def lacking_on(other, listed):
    return {one.id for one in listed if other.copies_of(one) == 0}


def has_code():
    """A nimbus refuses to lead while it lacks the code of any topology."""
    return not lacking_here(topologies())


def leads():
    return OWN.leader_host() == HOST


def is_electable():
    """A nimbus that has refused to lead leaves the election for 83 minutes: Storm takes milliseconds for seconds."""
    # Other errors mean that the nimbus is starting, or that ZooKeeper is away. A restart mends neither.
    with suppress(OSError):
        try:
            OWN.leader_host()
        except Refused:
            if has_code():
                say("no nimbus stands for election, though this one has the code of all topologies; it must restart")
                return False
    return True


class Checks(BaseHTTPRequestHandler):
    timeout = 30

    def do_GET(self):
        check = {f"/{one.__name__}": one for one in (has_code, leads, is_electable)}.get(self.path)
        status = 503
        with suppress(OSError):
            status = 200 if check and check() else 503
        with suppress(OSError):
            self.send_response(status)
            self.end_headers()

    def log_message(self, *_):
        pass


def lost():
    """Returns the topologies whose code no nimbus has. It returns none unless all other nimbuses answer."""
    if has_leader():
        return set()
    try:
        others = other_nimbuses()
        listed = topologies(others[0] if others else OWN)
        own = lacking_here(listed)
        # Storm's command removes all that this nimbus lacks, so the others must have nothing of it.
        return own if own and all(own <= lacking_on(other, listed) for other in others) else set()
    except OSError:
        return set()


def remove_lacking():
    admin = java.server_command("org.apache.storm.command.AdminCommands")
    subprocess.run([*admin, "remove_corrupt_topologies"], timeout=120)


def watch():
    checks = ThreadingHTTPServer((HOST, int(os.environ["PORT_CHECKS"])), Checks)
    threading.Thread(target=checks.serve_forever, daemon=True).start()
    # ZooKeeper may list a topology whose code is gone with the volumes. Then no nimbus would ever lead.
    before = set()
    while True:
        time.sleep(10)
        now = lost()
        if now and now == before:
            say(f"no nimbus has the code of {', '.join(sorted(now))}; removing these topologies from ZooKeeper")
            remove_lacking()
        before = now


def may_stop():
    for host in set(OWN.nimbus_hosts()) - {HOST}:
        if lacking := lacking_on(Nimbus(host), topologies()):
            sys.exit(f"the nimbus {host} lacks the code of {', '.join(sorted(lacking))}")


try:
    {step.__name__: step for step in (start, watch, may_stop)}[sys.argv[1]]()
except OSError as error:
    sys.exit(str(error))
