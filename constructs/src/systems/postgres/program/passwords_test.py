import re
import unittest

import passwords

# The example of RFC 7677, section 3, in the form of RFC 5803.
PENCIL = (
    "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ=="
    "$WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="
)


class Matches(unittest.TestCase):
    def test_takes_only_the_password_of_a_hash_that_postgresql_made(self):
        self.assertTrue(passwords.matches(b"pencil", PENCIL))
        self.assertTrue(passwords.matches("\uff50encil".encode(), PENCIL))
        for other in (b"", b"penci", b"pencil ", b"\xff"):
            self.assertFalse(passwords.matches(other, PENCIL))

    def test_reads_the_rounds_from_the_hash(self):
        self.assertTrue(passwords.matches(b"a", passwords.hash_of(b"a", b"salt", 10)))


class Accepting(unittest.TestCase):
    def test_admits_a_password_that_pam_has_cut_off(self):
        password = "L0ng" * 150
        known = re.findall(r"SCRAM[^']+", passwords.accepting("shop", ["old", password]))[1]
        self.assertTrue(passwords.matches(password.encode()[:511], known))

    def test_sends_hashes_alone_and_none_without_a_former_password(self):
        both = passwords.accepting("shop", ["old secret", "new secret"])
        self.assertEqual(both.count("SCRAM-SHA-256$"), 2)
        self.assertNotIn("secret", both)
        self.assertNotIn("SCRAM", passwords.accepting("shop", ["new secret"]))
