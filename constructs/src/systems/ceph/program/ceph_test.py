import os
import tempfile
import unittest
from unittest import mock

import disks
import health
import kernel
import keys


class Disks(unittest.TestCase):
    def disk(self, *writes, size=2 << 30):
        descriptor, path = tempfile.mkstemp()
        self.addCleanup(os.remove, path)
        os.ftruncate(descriptor, size)
        for offset, data in writes:
            os.pwrite(descriptor, data, offset % size)
        os.close(descriptor)
        return path

    def test_an_empty_disk_may_be_formatted(self):
        self.assertIsNone(disks.explain_taken(self.disk()))

    def test_one_byte_at_the_place_of_any_signature_keeps_it_safe(self):
        # LUKS, MBR, GPT, ext4, RAID 1.2, btrfs, a partition's start, and the copies of GPT, RAID 1.0 and ZFS at the end.
        for offset in (0, 510, 512, 1080, 4096, 65600, 1 << 20, -1, -512, -8192, -(256 << 10)):
            with self.subTest(offset):
                self.assertEqual(disks.explain_taken(self.disk((offset, b"\1"))), "holds data")

    def test_data_without_any_signature_keeps_it_safe(self):
        for offset in (20 << 20, 777_777_777, -(30 << 20)):
            with self.subTest(offset):
                self.assertEqual(disks.explain_taken(self.disk((offset, b"\1" * (2 << 20)))), "holds data")

    def test_a_cleared_disk_that_is_used_again_is_safe(self):
        self.assertEqual(disks.explain_taken(self.disk((0, disks.CLEARED), (1080, b"\1"))), "holds data")

    def test_a_small_or_missing_disk_is_named(self):
        self.assertEqual(disks.explain_taken(self.disk(size=1 << 20)), "has less than 1 GiB")
        self.assertIn("cannot be opened", disks.explain_taken("/dev/no-such-disk"))

    def test_a_wiped_osd_is_empty(self):
        uuid = "65152206-04c1-492e-97c2-3b62aa252bbd"
        label = disks.LABEL + uuid.encode()
        path = self.disk((0, label), (8192, b"x"), (1 << 29, b"x"), (1 << 30, label), (-1, b"x"))
        self.assertEqual(disks.osd_uuid(path), uuid)
        disks.wipe(path)
        self.assertEqual((disks.osd_uuid(path), disks.explain_taken(path)), (None, None))


class Names(unittest.TestCase):
    STABLE = "/dev/disk/by-id/wwn-1"

    def test_only_the_kernel_s_names_may_change(self):
        paths = ["/dev/sdb", "/dev/nvme1n1p2", self.STABLE, "/dev/mapper/a-b", "/data/block"]
        self.assertEqual([disks.may_change(one) for one in paths], [True, True, False, False, False])

    def test_nobody_is_told_to_clear_a_disk_that_is_used_or_may_be_another(self):
        for path, taken in ((self.STABLE, disks.IN_USE), ("/dev/sdb", disks.IN_USE), ("/dev/sdb", "holds data")):
            for is_missed in (False, True):
                with self.subTest((path, taken, is_missed)):
                    self.assertNotIn("clear", disks.explain_refusal(path, taken, is_missed))
        self.assertIn("clear it", disks.explain_refusal(self.STABLE, "holds data", False))

    def test_an_empty_disk_takes_a_missing_osd_s_name_only_when_it_was_cleared(self):
        for is_cleared in (False, True):
            with mock.patch("disks.is_cleared", return_value=is_cleared):
                self.assertEqual(disks.explain_refusal("/dev/sdb", None, True) is None, is_cleared)
                self.assertIsNone(disks.explain_refusal("/dev/sdb", None, False))
                self.assertIsNone(disks.explain_refusal(self.STABLE, None, True))


OLD_KEY, NEW_KEY = (keys.derive("ab" * 32, kind) for kind in (keys.OLD, keys.NEW))


class Keys(unittest.TestCase):
    def test_an_old_key_is_what_existing_cephs_have_stored(self):
        self.assertEqual(OLD_KEY, "AQAAAAAAAAAAABAAq6urq6urq6urq6urq6urqw==")

    def test_a_key_tells_its_type(self):
        self.assertRegex(NEW_KEY, r"^Ag[\w+/]{57}=$")
        self.assertEqual([keys.type_of(one) for one in (OLD_KEY, NEW_KEY, "AwAA")], [keys.OLD, keys.NEW, None])


class Kernel(unittest.TestCase):
    def test_it_mounts_by_default_only_with_an_old_key(self):
        cases = [(wish, key) for wish in (None, "auto", "fuse") for key in (OLD_KEY, NEW_KEY)]
        allowed = [(wish, key) for wish, key in cases if kernel.may_mount(wish, "6.12.48+deb13", key)]
        self.assertEqual(allowed, [(None, OLD_KEY), ("auto", OLD_KEY), ("auto", NEW_KEY)])

    def test_it_must_tell_its_client_id(self):
        releases = ["5.4.0-216-generic", "5.10.0-32-amd64", "5.11.0", "6.1.0"]
        self.assertEqual([kernel.may_mount("auto", one, OLD_KEY) for one in releases], [False, False, True, True])

    def test_it_gets_only_monitors_of_one_protocol(self):
        self.assertEqual(kernel.source_and_options(["a", "b:6789"], "/v"), ("a,b:6789:/v", ["noshare"]))
        self.assertEqual(
            kernel.source_and_options(["a:3300", "b"], "/v"), ("a:3300:/v", ["noshare", "ms_mode=prefer-crc"])
        )


def status(*checks, states=("active+clean",), **groups):
    return {
        "health": {"checks": {name: {"severity": "HEALTH_WARN", "summary": {"message": name}} for name in checks}},
        "quorum_names": ["m0", "m1"],
        "monmap": {"num_mons": 3},
        "pgmap": {"pgs_by_state": [{"state_name": one, "count": 4} for one in states], "num_pgs": 8, **groups},
    }


def tree(state):
    return [{"id": -2, "type": "host", "name": "n1", "children": [0]}, {"id": 0, "type": "osd", "status": state}]


class Health(unittest.TestCase):
    def test_a_healthy_ceph_says_nothing(self):
        self.assertEqual([one(status(), tree("up")) for one in health.SUBJECTS], [([], False)] * 4)

    def test_a_dead_host_is_a_warning_that_names_it(self):
        said, is_error = health.daemons(status("OSD_DOWN", "MON_DOWN"), tree("down"))
        self.assertRegex("; ".join(said), "^1 disk is missing on n1.*2 of 3 monitors run")
        self.assertFalse(is_error)

    def test_an_election_does_not_count_as_the_loss_of_all_monitors(self):
        electing = {**status("MON_DOWN"), "quorum_names": []}
        self.assertEqual(health.daemons(electing, tree("up")), (["the monitors elect a leader"], False))

    def test_data_out_of_reach_is_an_error(self):
        said, is_error = health.copies(status("PG_AVAILABILITY", states=("undersized+peered", "active+clean")), [])
        self.assertIn("4 of 8 parts", said[0])
        self.assertTrue(is_error)

    def test_copying_is_told_with_its_share(self):
        busy = status(states=("active+degraded+backfilling",), degraded_objects=5, degraded_ratio=0.2)
        self.assertEqual(health.copies(busy, []), (["20% of all copies are missing; Ceph makes them again"], False))

    def test_a_full_ceph_says_how_full(self):
        said, is_error = health.space(status("OSD_FULL", bytes_used=9, bytes_total=10), [])
        self.assertIn("full, and takes no writes; 90%", said[0])
        self.assertTrue(is_error)

    def test_full_disks_that_stop_the_copying_get_their_way_out(self):
        full, stuck = (
            " ".join(health.space(status("OSD_FULL", *more, bytes_used=7, bytes_total=10), [])[0])
            for more in ([], ["PG_RECOVERY_FULL"])
        )
        self.assertNotIn("set-full-ratio", full)
        self.assertIn("set-full-ratio", stuck)

    def test_no_warning_of_ceph_is_dropped(self):
        self.assertEqual(health.other(status("SLOW_OPS"), [])[0], ["SLOW_OPS: 'ceph health detail' says more"])
