import os
import pathlib
import tempfile
import types
import unittest
from unittest import mock

import archive
import wal

SIZE = 1 << 16
HISTORY = wal.History(1, "", SIZE)


def with_free(size):
    return mock.patch("shutil.disk_usage", return_value=types.SimpleNamespace(free=size))


class Archiving(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.log = pathlib.Path(folder.name)
        self.archive = archive.Archive(folder.name + "/archive")
        for number in range(1, 6):
            self.add(number)

    def add(self, number):
        path = self.log / HISTORY.segment(number)
        path.write_bytes(os.urandom(SIZE))
        with self.archive.locked():
            self.archive.add(str(path))
        return path

    def numbers(self):
        return sorted(wal.number_of(name, SIZE) for name in self.archive.sizes())

    def test_a_repeated_name_gets_the_new_bytes(self):
        path = self.add(3)
        self.assertEqual(self.archive.unpack(path.name, self.log / "unpacked"), SIZE)
        self.assertEqual((self.log / "unpacked").read_bytes(), path.read_bytes())

    def test_pruning_keeps_the_manifest_true(self):
        self.archive.describe(wal.Manifest("line", 1, 3, "1.000000"), HISTORY)
        self.archive.prune(int(4.5 * SIZE))
        self.assertEqual((self.numbers(), self.archive.manifest().first), ([2, 3, 4, 5], 2))
        self.archive.prune(0)
        self.assertEqual((self.numbers(), self.archive.manifest().first), ([3], 3))

    def test_the_archive_makes_room_on_a_full_volume(self):
        with with_free(0):
            self.archive.prune(100 * SIZE)
        self.assertEqual(self.numbers(), [4, 5])

    def test_waiting_segments_may_take_as_much_as_is_free(self):
        (self.log / "archive_status").mkdir()
        for name in ("1.done", "2.ready", "3.ready"):
            (self.log / "archive_status" / name).touch()
        for free, endangers in ((3 * SIZE, False), (2 * SIZE, True)):
            with with_free(free):
                self.assertEqual(archive.endangers_volume(str(self.log / HISTORY.segment(2))), endangers)
