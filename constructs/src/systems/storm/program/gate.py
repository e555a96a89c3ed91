"""Stands in for Nimbus while a topology's main class runs, and passes its calls on.

The running topology is killed only when the main class has built its successor and uploaded the jar.
So a jar that does not work disturbs nothing, and the main class need not know the topology's name.
"""

import json
import socketserver
import time

import wire
from nimbus import Nimbus, is_declared, say

# A main class that copies storm.yaml into its settings would tell the workers to call the gate.
OF_THE_GATE = ("nimbus.seeds", "nimbus.thrift.port")


class Foreign(Exception):
    """Another topology has the name, and this instance must leave it alone."""


def check_replaceable(topology, may_replace):
    if not is_declared(topology):
        raise Foreign(
            f"a topology '{topology.name}' was submitted by hand; kill it with 'storm kill', or declare another name"
        )
    if not may_replace:
        raise Foreign(f"another version has replaced the topology '{topology.name}'")


class Gate(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, leader, name, settings, may_replace):
        super().__init__(("127.0.0.1", 0), Caller)
        self.leader = leader
        self.name = name
        self.settings = settings
        self.may_replace = may_replace
        self.has_submitted = False
        # It holds the cause if the gate, and not the main class, has ended the submission.
        self.failure = None

    def answer(self, call):
        def reply(fields):
            return call._replace(kind=wire.REPLY, fields=fields)

        if call.name == "getLeader":
            host, port = self.server_address
            return reply({0: {1: host, 2: port, 3: 0, 4: True, 5: ""}})
        if call.name == "isTopologyNameAllowed":
            return reply({0: True})
        if not call.name.startswith("submitTopology"):
            return self.leader.exchange(call)
        if self.has_submitted:
            raise Foreign("the main class submits a second topology; declare each by its own addTopology")
        answer = self.submit(call) if self.make_room() else reply({})
        self.has_submitted = answer.kind == wire.REPLY and not answer.fields
        return answer

    def make_room(self):
        """Returns False if another instance has submitted this very version meanwhile."""
        deadline = time.monotonic() + 180
        while old := self.leader.topology(self.name):
            if old.status != "KILLED":
                if old.version == self.settings["topology.version"]:
                    return False
                check_replaceable(old, self.may_replace)
                self.leader.kill(old)
            if time.monotonic() > deadline:
                raise TimeoutError(f"the killed topology {old.id} has not ended within 180 s")
            time.sleep(0.5)
        return True

    def submit(self, call):
        given = {
            key: value for key, value in json.loads(wire.value_of(call.fields[3])).items() if key not in OF_THE_GATE
        }
        # Nimbus would wait a minute for a copy on a nimbus that is down, and move no worker meanwhile.
        copies = {"topology.min.replication.count": len(self.leader.nimbus_hosts())}
        settings = json.dumps({**given, **copies, **self.settings})
        say(f"submitting the topology '{self.name}' to the nimbus {self.leader.host}")
        patient = Nimbus(self.leader.host, timeout=120)
        return patient.exchange(call._replace(fields={**call.fields, 1: self.name, 3: settings}))


class Caller(socketserver.BaseRequestHandler):
    def handle(self):
        while True:
            try:
                call = wire.receive(self.request)
            except ConnectionError:
                return
            try:
                answer = self.server.answer(call)
            except (Foreign, OSError) as error:
                self.server.failure = error
                answer = call._replace(kind=wire.EXCEPTION, fields={1: str(error)})
            wire.send(self.request, answer)
