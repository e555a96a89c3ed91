"""A client of Nimbus, so that no check starts a JVM. The field numbers are those of storm.thrift."""

import json
import os
import socket
from collections import namedtuple
from contextlib import suppress

import wire

# The version of a topology that the program declares begins with this text.
MARK = "covey-"
LAST_ERROR_ONLY = {1: 2}

Topology = namedtuple("Topology", "id name status uptime version")


class Refused(OSError):
    """Nimbus has answered with an exception."""


class Nimbus:
    def __init__(self, host, timeout=10):
        self.host = host
        self.timeout = timeout

    def exchange(self, message):
        try:
            with socket.create_connection((self.host, int(os.environ["NIMBUS_PORT"])), 3) as connection:
                connection.settimeout(self.timeout)
                wire.send(connection, message)
                return wire.receive(connection)
        except OSError as error:
            raise OSError(f"the nimbus {self.host} does not answer: {error}") from error

    def call(self, name, *arguments):
        reply = self.exchange(wire.Message(wire.CALL, name, 0, dict(enumerate(arguments, 1))))
        fields = {number: wire.value_of(raw) for number, raw in reply.fields.items()}
        if reply.kind == wire.EXCEPTION or set(fields) - {0}:
            cause = next(iter(fields.values()), "")
            raise Refused(f"the nimbus {self.host} refuses {name}: {cause[1] if isinstance(cause, dict) else cause}")
        return fields.get(0)

    def answers(self):
        try:
            self.call("getLeader")
        except OSError as error:
            return isinstance(error, Refused)
        return True

    def leader_host(self):
        if not (found := self.call("getLeader")):
            raise OSError(f"the nimbus {self.host} knows only a leader that has ended")
        return found[1]

    def nimbus_hosts(self):
        return [one[1] for one in self.call("getClusterInfo")[4]]

    def topologies(self):
        found = self.call("getTopologySummaries")
        return sorted((Topology(one[1], one[2], one[7], one[6], one.get(9, "")) for one in found), key=lambda t: t.name)

    def topology(self, name):
        return next((one for one in self.topologies() if one.name == name), None)

    def settings_of(self, topology):
        return json.loads(self.call("getTopologyConf", topology.id))

    def copies_of(self, topology):
        """Counts the running nimbuses that have all of the topology's code; 0 if this one lacks any of it."""
        try:
            return min(self.call("getBlobReplication", key) for key in blobs_of(topology))
        except Refused:
            return 0

    def kill(self, topology):
        """Stops the spouts, and ends the workers when pending tuples have had their time."""
        if topology.status != "KILLED":
            # Covey takes back a version that is not ready after five minutes.
            wait = min(int(self.settings_of(topology)["topology.message.timeout.secs"]), 120)
            say(f"killing the topology {topology.id}; its tuples have {wait} s to finish")
            self.call("killTopologyWithOpts", topology.name, {1: wait})


def seeds():
    # These names list only living nimbuses, and stay the same when the number of nimbuses changes.
    return [f"{os.environ['STORM_NAME']}{suffix}.service.consul" for suffix in ("--leader", "")]


def leader():
    for seed in seeds():
        with suppress(OSError):
            return Nimbus(Nimbus(seed).leader_host())
    raise OSError(f"no nimbus leads; 'covey why {os.environ['STORM_NAME']}' says what they lack")


def blobs_of(topology):
    return [f"{topology.id}-storm{part}" for part in ("jar.jar", "code.ser", "conf.ser")]


def is_declared(topology):
    return topology.version.startswith(MARK)


def say(line):
    print(line, flush=True)
