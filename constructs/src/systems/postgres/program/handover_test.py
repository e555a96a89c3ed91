import base64
import json
import unittest

import handover
from store import Keys


def entry(text, **more):
    return {"Value": base64.b64encode(text.encode()).decode(), "Flags": 0, **more}


def why(*versions, **leader):
    entries = {"leader": entry("member0", **{"Session": "session0", **leader})}
    for number, version in enumerate(versions):
        text = json.dumps({"version": version} if version else {})
        entries[f"members/member{number}"] = entry(text, Session=f"session{number}")
    return handover.why_not_pass_key(Keys(entries))


class Guard(unittest.TestCase):
    def test_known_versions_get_the_key_passed_also_in_the_middle_of_an_update(self):
        self.assertIsNone(why("3.3.3", "4.1.0", "4.1.5"))

    def test_one_member_of_an_unknown_version_leaves_the_switchover_to_patroni(self):
        for version in ("2.1.7", "4.2.0", "4.10.0", "5.0.0", 5):
            self.assertIn(f"member2 runs Patroni {version},", why("4.1.5", "4.1.5", version))
        self.assertIn("member0 runs Patroni of an unknown version", why(None, "4.1.5"))

    def test_a_key_of_another_form_leaves_the_switchover_to_patroni(self):
        for leader in ({"Session": None}, {"Session": "its own"}, {"Flags": 1}):
            self.assertIn("unknown form", why("4.1.5", "4.1.5", **leader))
