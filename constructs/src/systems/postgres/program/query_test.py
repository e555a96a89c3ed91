import unittest

from query import NULL, first_value, flaw_of


class Answers(unittest.TestCase):
    def test_no_row_false_zero_and_null_fail(self):
        outputs = ("", "f\0", "0\0t\0", "0.00\0", NULL + "\0")
        self.assertEqual([flaw_of(first_value(one)) for one in outputs], ["no row", "false", "0", "0", "NULL"])

    def test_any_other_first_value_passes(self):
        for output in ("t\0f\0", "10\0", "0.5\0", "\0", "NULL\0", "0\n1\0"):
            self.assertIsNone(flaw_of(first_value(output)))
