import unittest

from early_stop import as_in_log, stretch_around
from log_record import Record, last_end


def record(manager, place, description):
    sizes = "len (rec/tot):     34/    34, tx:        734"
    return Record.parse(f"rmgr: {manager:11} {sizes}, lsn: 0/{place:08X}, prev 0/00000001, desc: {description}\n")


def at(place, kind, second):
    return record("Transaction", place, f"{kind} 2027-01-05 14:03:{second} UTC")


class Times(unittest.TestCase):
    def test_have_six_digits(self):
        self.assertEqual(as_in_log("2027-01-05T14:03:00Z"), "2027-01-05 14:03:00.000000")
        self.assertEqual(as_in_log("2027-01-05T14:03:00.25Z"), "2027-01-05 14:03:00.250000")


class Stretch(unittest.TestCase):
    def around(self, *records):
        return stretch_around("2027-01-05T14:03:10Z", records, 5)

    def test_begins_after_a_commit_at_the_very_time(self):
        self.assertEqual(self.around(at(10, "COMMIT", "10.000000"), at(20, "COMMIT", "10.000001")), (11, 20))

    def test_ends_where_postgresql_stops(self):
        for kind in ("COMMIT", "ABORT", "COMMIT_PREPARED 7:", "ABORT_PREPARED 7:"):
            self.assertEqual(self.around(at(20, kind, "11.000000"), at(30, "COMMIT", "09.000000")), (5, 20))

    def test_leaves_out_only_an_earlier_prepare(self):
        prepares = at(10, "PREPARE gid a:", "09.000000"), at(20, "PREPARE gid b:", "11.000000")
        self.assertEqual(self.around(*prepares, at(30, "COMMIT", "12.000000")), (11, 30))

    def test_needs_a_later_commit(self):
        self.assertIsNone(self.around(at(10, "COMMIT", "09.000000"), record("Transaction", 20, "INVALIDATION ")))


class Effects(unittest.TestCase):
    def test_without_a_commit(self):
        for manager, description, expected in (
            ("Heap", "INPLACE off 5, blkref #0: rel 1664/0/1262 blk 0", True),
            ("Database", "DROP dir 1663/16384", True),
            ("Tablespace", "DROP 16390", True),
            ("Tablespace", 'CREATE 16390 "/data/cold"', True),
            ("Transaction", "PREPARE gid a: 2027-01-05 14:03:11.000000 UTC", True),
            ("Heap", "INPLACE off 5, blkref #0: rel 1663/5/1259 blk 0", False),
            ("Heap", "DELETE off 5, blkref #0: rel 1664/0/1262 blk 0", False),
        ):
            self.assertEqual(record(manager, 10, description).needs_no_commit(), expected, description)


class LastEnd(unittest.TestCase):
    def test_only_the_end_of_a_transaction_counts(self):
        lines = [
            f"rmgr: Transaction len (rec/tot): 34/ 34, tx: 7, lsn: 0/00000010, prev 0/00000001, desc: {one}"
            for one in ("ABORT 2027-01-05 14:03:00.250000 UTC", "PREPARE gid a: 2027-01-05 14:04:00.000000 UTC")
        ]
        self.assertEqual(last_end([*lines, "pg_waldump: error"]), "1799157780.250000")
        self.assertIsNone(last_end(lines[1:]))
