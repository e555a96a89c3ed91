import threading
import time
import unittest
from unittest import mock

import health


class Checks(unittest.TestCase):
    def setUp(self):
        self.health = health.Health()
        for patch in (mock.patch("health.say"), mock.patch("health.CATCH_UP_S", 0)):
            patch.start()
            self.addCleanup(patch.stop)

    def passing(self):
        return [path for path in ("/ready", "/replica", "/current") if not self.health.refusal(path)]

    def test_a_member_that_was_never_current_passes_nothing(self):
        self.assertEqual(self.passing(), [])

    def test_a_replica_that_trails_serves_but_gives_no_backup(self):
        self.health.set(None, time.monotonic() - 1, is_replica=True)
        self.assertEqual(self.passing(), ["/ready", "/replica"])

    def test_a_verdict_that_nobody_renews_expires(self):
        self.health.set(None, time.monotonic() - 41, is_replica=True)
        self.assertEqual(self.passing(), [])

    def test_the_member_learns_when_its_server_of_checks_ends(self):
        ended = threading.Event()
        with mock.patch("http.server.ThreadingHTTPServer"):
            self.health.serve(None, on_end=ended.set)
        self.assertTrue(ended.wait(20))

    def test_the_check_after_a_long_snapshot_waits_for_the_member(self):
        self.health.set("it does not replicate", time.monotonic() - 300)
        health.CATCH_UP_S = 20
        with self.health.changed:
            threading.Thread(target=lambda: self.health.set(None, time.monotonic())).start()
            self.assertIsNone(self.health.await_commits(time.monotonic() - 1))
