"""Kills the topologies that the program no longer declares, and serves metrics and the load. `keeper.py problem` is its check."""

import json
import os
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import nimbus
from state import observe

DECLARED = os.environ["TOPOLOGIES"].split()


def removed(leader):
    return [one for one in leader.topologies() if nimbus.is_declared(one) and one.name not in DECLARED]


def kill_removed():
    """Runs only at the start. Later the list may be out of date, as on a node that was cut off during a deploy."""
    while True:
        try:
            leader = nimbus.leader()
            if not (topologies := removed(leader)):
                return
            for one in topologies:
                leader.kill(one)
        except OSError as error:
            nimbus.say(str(error))
        time.sleep(2)


def troubles(leader):
    for one in removed(leader):
        if one.status != "KILLED":
            yield f"the topology '{one.name}' is not declared any more; 'covey restart {os.environ['COVEY_SERVICE']}' kills it"
    for one in leader.topologies():
        # Declared topologies have their own check. One that somebody has just submitted or killed is in order.
        if not nimbus.is_declared(one) and one.uptime > 60 and one.status != "KILLED":
            yield from observe(leader, one).troubles(time.time())


def samples(leader):
    cluster = leader.call("getClusterInfo")
    yield "nimbuses", "", len(cluster[4])
    yield "supervisors", "", len(cluster[1])
    yield "slots", "", sum(one[3] for one in cluster[1])
    yield "slots_used", "", sum(one[4] for one in cluster[1])
    for one in leader.topologies():
        state = observe(leader, one)
        label = f"{{topology={json.dumps(one.name, ensure_ascii=False)}}}"
        yield "topology_active", label, int(one.status == "ACTIVE")
        yield "topology_workers", label, state.running
        yield "topology_workers_wanted", label, state.wanted
        yield "topology_acked", label, state.acked
        yield "topology_failed", label, state.failed
        yield "topology_last_error_seconds", label, max((error.at for error in state.errors), default=0)


def slots(leader):
    """The load of the supervisors. One with a worker stays, because its stop would interrupt a topology."""
    supervisors = leader.call("getClusterInfo")[1]
    wanted = sum(int(leader.settings_of(one)["topology.workers"]) for one in leader.topologies())
    busy = [one for one in supervisors if one[4] > 0]
    idle = {one[1] for one in supervisors} - {one[1] for one in busy}
    return {"load": max(wanted, sum(one[3] for one in busy)), "idle": sorted(idle)}


class Metrics(BaseHTTPRequestHandler):
    timeout = 30

    def do_GET(self):
        if self.path == "/slots":
            return self.tell_slots()
        try:
            # Readiness asks for another path, which must not depend on Nimbus.
            found = [("up", "", 1), *samples(nimbus.leader())] if self.path == "/metrics" else []
        except OSError:
            found = [("up", "", 0)]
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4; charset=utf-8")
        self.end_headers()
        self.wfile.write("".join(f"storm_{name}{label} {value}\n" for name, label, value in sorted(found)).encode())

    def tell_slots(self):
        try:
            report = json.dumps(slots(nimbus.leader()))
        except OSError:
            return self.send_error(503)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(report.encode())

    def log_message(self, *_):
        pass


if sys.argv[1:] == ["problem"]:
    try:
        found = list(troubles(nimbus.leader()))
    except OSError as error:
        print(error)
        sys.exit(2)
    print("; ".join(found))
    sys.exit(bool(found))
kill_removed()
# The keeper is ready when it answers, so a deploy waits until the removed topologies have ended.
ThreadingHTTPServer(("", 8080), Metrics).serve_forever()
