import pathlib
import tempfile
import unittest
from unittest import mock

import data


class Copies(unittest.TestCase):
    def is_unproven(self, label):
        with tempfile.TemporaryDirectory() as folder, mock.patch("data.DATA", folder):
            if label is not None:
                pathlib.Path(folder, "backup_label").write_text(label)
            return data.is_unproven_copy()

    def test_a_copy_counts_only_after_a_server_has_started_on_it(self):
        self.assertTrue(self.is_unproven("BACKUP METHOD: streamed\n"))
        self.assertFalse(self.is_unproven(None))

    def test_a_power_cut_may_leave_the_label_empty(self):
        self.assertTrue(self.is_unproven(""))

    def test_rewound_data_counts(self):
        self.assertFalse(self.is_unproven("BACKUP METHOD: pg_rewind\n"))


class Targets(unittest.TestCase):
    def test_the_name_of_a_database_stays_a_name(self):
        self.assertEqual(data.target_of("a' host=b \\"), "dbname='a\\' host=b \\\\'")
