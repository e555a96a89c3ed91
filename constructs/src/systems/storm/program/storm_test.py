import base64
import json
import os
import runpy
import socket
import threading
import unittest
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, HTTPServer
from unittest import mock

import wire
from gate import Foreign, Gate
from login import Login
from nimbus import Nimbus, Refused, Topology
from state import gist, state_of

CLICKS = Topology("clicks-1-1", "clicks", "ACTIVE", 100, "covey-old")


def serve(test, server):
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    test.addCleanup(server.server_close)
    test.addCleanup(server.shutdown)
    return server.server_address[1]


class Wire(unittest.TestCase):
    def test_writes_a_call_as_thrift_does(self):
        ours, theirs = socket.socketpair()
        with ours, theirs:
            wire.send(ours, wire.Message(wire.CALL, "kill", 7, {1: "ü", 2: {1: 30}}))
            body = "80010001 00000004 6b696c6c 00000007 0b0001 00000002 c3bc 0c0002 080001 0000001e 00 00"
            self.assertEqual(theirs.recv(100), bytes.fromhex("00000025" + body))

    def test_reads_maps_whose_keys_are_structs(self):
        data = bytes.fromhex("0c 0a 00000001 080001 00000005 00 0000000000000009")
        self.assertEqual(wire.value_of(wire.Raw(wire.MAP, data)), [({1: 5}, 9)])


class Leader(unittest.TestCase):
    def test_one_that_has_ended_but_still_holds_the_lock_is_no_leader(self):
        empty = wire.Message(wire.REPLY, "getLeader", 0, {})
        with mock.patch.object(Nimbus, "exchange", return_value=empty), self.assertRaisesRegex(OSError, "has ended"):
            Nimbus("a").leader_host()


class EmptyStart(unittest.TestCase):
    def removes(self, members, copies):
        """Starts member 0 without code while none leads. `copies` has a count for each other nimbus that runs."""
        running = {f"storm--{member}.service.consul": count for member, count in copies.items()}
        listed = [{1: CLICKS.id, 2: CLICKS.name, 6: 1, 7: "ACTIVE"}]

        def run(command, **_):
            if "remove_corrupt_topologies" in command:
                listed.clear()

        def call(nimbus, name, *_):
            if nimbus.host not in running:
                raise OSError("no answer")
            if name == "getLeader":
                raise Refused("no leader")
            return running[nimbus.host] if name == "getBlobReplication" else listed

        with (
            mock.patch.dict(os.environ, HOST="own", MEMBERS=str(members), COVEY_MEMBER="0", STORM_NAME="storm"),
            mock.patch.dict("sys.modules", java=mock.MagicMock()),
            mock.patch.object(Nimbus, "call", call),
            mock.patch("subprocess.run", run),
            mock.patch("sys.argv", ["member.py", "start"]),
            # The start sleeps only to wait for the side process, which removes what is lost.
            mock.patch("time.sleep", lambda _: listed.clear()),
            mock.patch("nimbus.say"),
            mock.patch("pathlib.Path.glob", return_value=[]),
        ):
            runpy.run_module("member")
        return not listed

    def test_removes_a_topology_that_no_nimbus_has(self):
        self.assertTrue(self.removes(1, {}))
        self.assertTrue(self.removes(1, {1: 0}))
        self.assertTrue(self.removes(3, {1: 0, 2: 0}))

    def test_keeps_a_topology_that_another_nimbus_may_have(self):
        self.assertFalse(self.removes(2, {1: 1}))
        self.assertFalse(self.removes(2, {}))

    def test_keeps_a_topology_that_only_a_leaving_nimbus_has(self):
        self.assertFalse(self.removes(1, {1: 1}))
        self.assertFalse(self.removes(1, {1: 0, 2: 1}))
        self.assertFalse(self.removes(2, {1: 0, 2: 1}))


class Troubles(unittest.TestCase):
    def troubles(self, uptimes, asked=2, errors=(), topology=CLICKS):
        executors = [{2: "bolt", 3: "10.0.0.1", 4: port, 5: uptime} for port, uptime in uptimes]
        return state_of(topology, asked, {4: executors, 6: [("bolt", errors)]}).troubles(now=1000)

    def test_a_topology_with_steady_workers_has_none(self):
        self.assertEqual(self.troubles([(1, 60), (2, 10)]), [])

    def test_a_worker_that_has_just_started_does_not_count(self):
        self.assertEqual(self.troubles([(1, 60), (2, 5)]), ["the topology 'clicks' runs 1 of 2 workers"])

    def test_missing_slots_are_named(self):
        self.assertIn("runs 1 of 2 workers, and has slots for 1", self.troubles([(1, 60), (1, 60)])[0])
        self.assertIn("runs 0 of 2 workers, and has slots for 0", self.troubles([])[0])

    def test_no_more_workers_are_wanted_than_there_are_executors(self):
        self.assertEqual(self.troubles([(1, 60)], asked=4), [])

    def test_an_error_counts_for_five_minutes(self):
        self.assertIn("an error in 'bolt': Boom", self.troubles([(1, 60)], errors=[{1: "Boom", 2: 701}])[0])
        self.assertEqual(self.troubles([(1, 60)], errors=[{1: "Boom", 2: 700}]), [])

    def test_an_error_is_its_innermost_cause(self):
        self.assertEqual(gist("Outer\n\tat a\nCaused by: Middle\nCaused by: Inner: x\n\tat b\n"), "Inner: x")


class Submission(unittest.TestCase):
    def submit(self, old, may_replace=True):
        """Submits through a gate to a nimbus that has `old` until it is killed."""
        self.leader = mock.Mock(host="leader")
        self.leader.topology.side_effect = lambda _: None if self.leader.kill.called else old
        self.leader.nimbus_hosts.return_value = ["a", "b"]
        self.gate = Gate(self.leader, "clicks", {"topology.version": "covey-new", "ours": 1}, may_replace)
        port = serve(self, self.gate)
        with mock.patch.dict(os.environ, NIMBUS_PORT=str(port)), mock.patch("gate.say"):
            with mock.patch("gate.Nimbus") as patient:
                self.exchange = patient.return_value.exchange
                self.exchange.side_effect = lambda call: call._replace(kind=wire.REPLY, fields={})
                settings = json.dumps({"ours": 0, "theirs": 2, "nimbus.seeds": ["127.0.0.1"]})
                Nimbus("127.0.0.1").call("submitTopology", "any", "/inbox/jar", settings, {1: "spouts"})

    def test_replaces_another_version_under_the_declared_name(self):
        self.submit(CLICKS)
        self.leader.kill.assert_called_once_with(CLICKS)
        fields = self.exchange.call_args.args[0].fields
        self.assertEqual((fields[1], wire.value_of(fields[4])), ("clicks", {1: "spouts"}))
        wanted = {"ours": 1, "theirs": 2, "topology.min.replication.count": 2, "topology.version": "covey-new"}
        self.assertEqual(json.loads(fields[3]), wanted)

    def test_leaves_the_same_version_alone(self):
        self.submit(CLICKS._replace(version="covey-new"))
        self.assertTrue(self.gate.has_submitted)
        self.leader.kill.assert_not_called()
        self.exchange.assert_not_called()

    def test_never_kills_a_topology_that_was_submitted_by_hand(self):
        with self.assertRaisesRegex(Refused, "submitted by hand"):
            self.submit(CLICKS._replace(version=""))
        self.assertIsInstance(self.gate.failure, Foreign)
        self.leader.kill.assert_not_called()

    def test_an_old_instance_never_kills_its_successors_topology(self):
        with self.assertRaisesRegex(Refused, "another version has replaced"):
            self.submit(CLICKS, may_replace=False)
        self.leader.kill.assert_not_called()


class Page(BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(self.path.encode())

    def log_message(self, *_):
        pass


class WebLogin(unittest.TestCase):
    def visit(self, method, password):
        ui_port = serve(self, HTTPServer(("127.0.0.1", 0), Page))
        browser = HTTPConnection("127.0.0.1", serve(self, Login(("127.0.0.1", 0), ui_port, b"storm", "ü:1".encode())))
        self.addCleanup(browser.close)
        login = base64.b64encode(f"storm:{password}".encode()).decode()
        browser.request(method, "/api?x=1", headers={"Authorization": f"Basic {login}"} if password else {})
        answer = browser.getresponse()
        return answer.status, answer.read()

    def test_shows_the_page_only_with_the_password(self):
        self.assertEqual(self.visit("GET", "ü:1"), (200, b"/api?x=1"))
        self.assertEqual(self.visit("GET", "ü:2"), (401, b""))
        self.assertEqual(self.visit("GET", None), (401, b""))

    def test_passes_on_no_action(self):
        self.assertEqual(self.visit("POST", "ü:1")[0], 501)
