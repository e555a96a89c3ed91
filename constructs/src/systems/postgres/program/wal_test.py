import unittest

import wal

MIB16 = 16 << 20
FIRST = wal.History(1, "", MIB16)
SECOND = wal.History(2, "1\t0/30000A0\tno recovery target specified\n", MIB16)
# The fourth timeline begins exactly with segment 6.
FOURTH = wal.History(4, SECOND.text + "\n2\t0/6000000\tbefore 2027-01-05 14:03:00+00\n", MIB16)


def names(*pairs):
    return [wal.name_of(timeline, number, MIB16) for timeline, number in pairs]


class Names(unittest.TestCase):
    def test_numbers_go_on_past_4_gib(self):
        self.assertEqual(wal.name_of(10, 257, MIB16), "0000000A0000000100000001")
        self.assertEqual(wal.number_of("0000000A0000000100000001", MIB16), 257)
        self.assertEqual(wal.number_of("0000000A0000000100000001", 64 << 20), 65)
        self.assertEqual(wal.lsn_of(wal.place_of("1A/30000A0")), "1A/30000A0")


class Histories(unittest.TestCase):
    def test_the_segment_of_a_switch_comes_from_the_new_timeline(self):
        self.assertEqual([FOURTH.segment(number) for number in (2, 3, 5, 6)], names((1, 2), (2, 3), (2, 5), (4, 6)))

    def test_a_segment_of_an_abandoned_timeline_fills_no_gap(self):
        self.assertEqual(SECOND.unbroken_from(4, names((1, 2), (1, 3), (2, 4))), 4)
        self.assertEqual(SECOND.unbroken_from(4, names((1, 2), (2, 3), (2, 4))), 2)

    def test_a_history_leads_to_itself_and_to_its_descendants(self):
        self.assertTrue(all(one.leads_to(FOURTH) for one in (FIRST, SECOND, FOURTH)))
        self.assertFalse(FOURTH.leads_to(SECOND))

    def test_a_timeline_with_the_same_number_or_the_same_start_may_be_another_one(self):
        self.assertFalse(wal.History(2, "1\t0/3000100\t\n", MIB16).leads_to(FOURTH))
        self.assertFalse(wal.History(3, SECOND.text, MIB16).leads_to(FOURTH))


class Pruning(unittest.TestCase):
    def test_the_lowest_numbers_go_first_except_the_spared_one(self):
        files = names((1, 2), (2, 3), (1, 4), (2, 4))
        sizes = dict.fromkeys(reversed(files), 10)
        self.assertEqual(wal.surplus(sizes, 40, []), [])
        self.assertEqual(wal.surplus(sizes, 25, []), files[:2])
        self.assertEqual(wal.surplus(sizes, 0, files[:1]), files[1:])

    def test_only_segments_of_its_range_shorten_a_manifest(self):
        manifest = wal.Manifest.parse("7-ab 2 5 1799157780.000100\n")
        self.assertEqual(manifest.without(names((1, 1), (1, 4), (2, 6)), SECOND), manifest)
        self.assertEqual(manifest.without(names((1, 2), (2, 3)), SECOND).text(), "7-ab 4 5 1799157780.000100\n")
