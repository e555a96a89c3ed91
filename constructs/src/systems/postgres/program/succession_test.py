import unittest
from types import SimpleNamespace
from unittest import mock

import succession

STRICT = {"synchronous_mode": True, "synchronous_mode_strict": True}


def replica(timeline, replayed, received=None):
    log = {"replayed_location": replayed, "received_location": received}
    return {"state": "running", "role": "replica", "timeline": timeline, "xlog": log}


def heir(*statuses, config=STRICT):
    return succession.heir_among({f"member{number}": one for number, one in enumerate(statuses)}, config)


class Heir(unittest.TestCase):
    def test_it_is_the_furthest_of_all_members_but_one(self):
        self.assertEqual(heir(replica(1, 10), {}, replica(1, 20)), "member2")
        self.assertEqual(heir(replica(1, 10, received=30), {}, replica(1, 20)), "member0")

    def test_a_later_timeline_wins_over_a_longer_log(self):
        self.assertEqual(heir(replica(1, 99), replica(2, 20), {}), "member1")

    def test_there_is_none_while_two_members_may_have_a_commit_that_the_others_lack(self):
        self.assertIsNone(heir(replica(1, 10), {}, {}))
        self.assertIsNone(heir(replica(1, 10), {"state": "starting"}, {}))
        self.assertIsNone(heir(replica(1, 10), replica(1, 10), replica(1, 10), {}, {}))

    def test_there_is_none_where_a_commit_may_rest_on_one_member(self):
        for change in ({"synchronous_mode_strict": False}, {"synchronous_mode": False}):
            self.assertIsNone(heir(replica(1, 10), replica(1, 20), {}, config={**STRICT, **change}))

    def test_there_is_none_beside_a_primary_or_in_a_pause(self):
        self.assertIsNone(heir(replica(1, 10), replica(1, 20), {"state": "running", "role": "primary"}))
        self.assertIsNone(heir(replica(1, 10), replica(1, 20), {}, config={**STRICT, "pause": True}))


class Promotion(unittest.TestCase):
    def writes_after(self, looks, position_at, leader=""):
        store = mock.Mock()
        keys = SimpleNamespace(leader=leader, json=lambda key: STRICT if key == "config" else {})
        one = succession.Succession(SimpleNamespace(name="member0", members=3), store)
        for look in range(looks):
            other = {} if position_at(look) is None else replica(4, position_at(look))
            statuses = {"member0": replica(4, 99), "member1": other, "member2": {}}
            with mock.patch.object(one, "statuses", return_value=statuses), mock.patch("data.say"):
                one.look(keys)
        return [call.args[:2] for call in store.write.call_args_list]

    def test_the_heir_notes_the_absent_member_before_it_asks_for_a_failover(self):
        writes = [("covey/passed-over/member2", {"timeline": 4}), ("failover", {"member": "member0"})]
        self.assertEqual(self.writes_after(11, lambda _: 10), writes)

    def test_a_replica_that_misses_some_looks_only_delays_it(self):
        self.assertEqual(len(self.writes_after(22, lambda look: 10 if look % 2 else None)), 2)

    def test_it_waits_for_patroni_and_for_a_replica_that_still_replays(self):
        self.assertEqual(self.writes_after(10, lambda _: 10), [])
        self.assertEqual(self.writes_after(30, lambda look: look), [])
        self.assertEqual(self.writes_after(30, lambda _: 10, leader="member2"), [])
