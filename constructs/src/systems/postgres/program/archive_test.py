import os
import pathlib
import tempfile
import types
import unittest
from unittest import mock

import archive
import archiver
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

    def test_the_log_after_the_stored_backup_outlasts_any_amount_of_later_log(self):
        limit = 6 * SIZE
        self.archive.follow(HISTORY)
        self.archive.note_stored("line 1 3 3.0\n", limit)
        for number in range(6, 30):
            with with_free(0 if number > 20 else 100 * SIZE):
                self.archive.prune(limit)
            self.archive.store(str(self.add(number)), f"{number}.5" if number != 7 else None, limit)
        self.assertEqual((self.numbers(), self.archive.read("tail")), ([4, 5, 6, 7, 29], "line 4 7 6.5\n"))
        self.archive.note_stored("line 28 28 28.0\n", limit)
        self.archive.prune(2 * SIZE)
        self.assertEqual((self.numbers(), self.archive.read("tail")), ([29], "line 29 29 29.5\n"))

    def test_waiting_segments_may_take_as_much_as_is_free(self):
        (self.log / "archive_status").mkdir()
        for name in ("1.done", "2.ready", "3.ready"):
            (self.log / "archive_status" / name).touch()
        for free, endangers in ((3 * SIZE, False), (2 * SIZE, True)):
            with with_free(free):
                self.assertEqual(archiver.endangers_volume(str(self.log / HISTORY.segment(2))), endangers)
