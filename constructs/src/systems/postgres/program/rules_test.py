import unittest

import rules

RUNNING = {"state": "running", "role": "replica"}


def primary(location, streams=True, **more):
    replication = [{"application_name": "member1", "state": "streaming" if streams else "catchup"}]
    return {"xlog": {"location": location}, "replication": replication, **more}


def replica(replayed):
    return {**RUNNING, "xlog": {"replayed_location": replayed}}


class Replication(unittest.TestCase):
    def setUp(self):
        self.replication = rules.Replication("member1")
        self.now = 0

    def looks(self, count, primary_at, own_at, segment_at=lambda _: ""):
        # Each argument gives a status for a time. Returns the last reason.
        for _ in range(count):
            self.now += 1
            seen = (self.now, primary_at(self.now), own_at(self.now))
            self.replication.look(*seen, segment_at(self.now))
        return self.replication.why_not_current(*seen)

    def test_a_replica_that_trails_a_busy_primary_is_current(self):
        self.assertIsNone(self.looks(200, primary, lambda now: replica(now - 30)))
        self.assertEqual(self.replication.current_at, 170)

    def test_a_replica_that_receives_but_does_not_replay_is_not_ready_and_not_copied(self):
        why = self.looks(1000, primary, lambda _: replica(5))
        self.assertEqual(why, "it has not caught up with the primary")
        self.assertFalse(self.replication.is_stuck)

    def test_a_diverged_replica_is_not_current_although_it_is_ahead(self):
        why = self.looks(31, lambda _: primary(5, streams=False), lambda _: replica(9))
        self.assertEqual(why, "it does not replicate")
        self.assertTrue(self.replication.is_stuck)

    def test_a_replica_stays_ready_for_a_failover_and_keeps_its_data_without_a_primary(self):
        self.looks(1, primary, replica)
        self.assertIsNone(self.looks(40, lambda _: {}, lambda _: replica(1)))
        self.assertEqual(self.looks(1000, lambda _: {}, lambda _: replica(1)), "the database has no primary")
        self.assertFalse(self.replication.is_stuck)

    def test_a_copy_a_recovery_and_a_pause_may_take_any_time(self):
        def away(_):
            return primary(5, streams=False)

        for primary_at, own, segment_at in [
            (away, {"state": "creating replica"}, lambda _: ""),
            (away, {"state": "starting"}, lambda now: f"{now // 100:024X}"),
            (lambda _: primary(5, streams=False, pause=True), replica(1), lambda _: ""),
        ]:
            self.looks(1000, primary_at, lambda _, own=own: own, segment_at)
            self.assertFalse(self.replication.is_stuck, own)

    def test_a_server_that_fails_at_each_start_is_stuck(self):
        def segment_at(now):
            return "" if now % 2 else "0" * 23 + "1"

        self.looks(302, lambda _: primary(5, streams=False), lambda _: {"state": "starting"}, segment_at)
        self.assertTrue(self.replication.is_stuck)


class Configuration(unittest.TestCase):
    def test_declared_parameters_come_and_go_and_those_set_by_hand_stay(self):
        by_hand = {"postgresql": {"parameters": {"max_wal_senders": 20}}}
        first = rules.declared(by_hand, 3, {"max_connections": "200", "work_mem": "8MB"})
        self.assertEqual(first["postgresql"]["parameters"], {"max_wal_senders": 20, "max_connections": "200"})
        self.assertEqual(rules.declared(first, 3, {})["postgresql"], by_hand["postgresql"])

    def test_a_member_of_a_small_database_ends_the_strict_mode_before_it_starts(self):
        strict = {"synchronous_mode_strict": True}
        modes = [rules.declared(strict, members, {})["synchronous_mode_strict"] for members in (1, 2, 3)]
        self.assertEqual(modes, [False, False, True])

    def test_a_backup_gives_its_settings_but_not_its_pause_or_its_strictness(self):
        config = rules.first_config({"pause": True, "ttl": 30, "synchronous_mode_strict": True}, 1)
        self.assertEqual(config, {**rules.FIRST_CONFIG, "ttl": 30, "synchronous_mode_strict": False})

    def test_members_of_two_deploys_agree_on_a_handover_and_on_its_end(self):
        def settled(config, leader, members):
            for number, wanted in enumerate(members):
                config = rules.steered(config, rules.name_of(number), leader, wanted)
            for number, wanted in enumerate(members):
                self.assertEqual(rules.steered(config, rules.name_of(number), leader, wanted), config)
            return config

        def facts(config):
            return config["synchronous_node_count"], config["synchronous_mode_strict"]

        during = settled({"synchronous_node_count": 2}, "member2", [1, 3, 3])
        self.assertEqual(facts(during), (rules.MOST_MEMBERS, False))
        self.assertEqual(facts(settled(during, "member0", [1, 3, 3])), (2, False))
        rolled_back = settled(during, "member2", [3, 3, 3])
        self.assertEqual(facts(rolled_back), (2, True))


class UnrecordedStandbys(unittest.TestCase):
    def due_looks(self, members, awaited, standbys, own, **more):
        config, unrecorded = {**rules.first_config({}, members), **more}, rules.UnrecordedStandbys()
        return [look for look in range(1, 13) if unrecorded.is_due(config, awaited, standbys, own)]

    def test_patroni_gets_time_to_record_a_replica(self):
        self.assertEqual(self.due_looks(3, ["member1", "member2"], ["member1"], primary(9)), [6, 12])
        self.assertEqual(self.due_looks(2, ["member1"], [], primary(9)), [6, 12])

    def test_a_primary_that_may_commit_alone_does_not_wait(self):
        for awaited in ("member1", "*"):
            self.assertEqual(self.due_looks(2, [awaited], [], {})[0], 1)

    def test_recorded_replicas_strict_mode_and_other_modes_are_left_alone(self):
        self.assertEqual(self.due_looks(3, ["member1"], ["member1"], primary(9)), [])
        self.assertEqual(self.due_looks(3, ["*"], [], {}), [])
        self.assertEqual(self.due_looks(3, ["member1"], [], primary(9), synchronous_mode="quorum"), [])


class Stops(unittest.TestCase):
    # Member 0 leads, and member 1 is its synchronous replica.
    PRIMARY = {**primary(9), "state": "running", "role": "primary"}

    def roles(self, number, present=3, wanted=None, standbys=("member1",), **more):
        wanted = wanted or present
        config = {**rules.declared(rules.first_config({}, wanted), wanted, {}), **more}
        return rules.Roles(rules.name_of(number), "member0", standbys, map(rules.name_of, range(present)), config)

    def why(self, roles, *current):
        return roles.why_not_stop(self.PRIMARY, [rules.name_of(number) for number in current])

    def test_a_replica_is_current_when_it_streams_and_has_replayed_the_log(self):
        self.assertTrue(rules.has_replayed(primary(9), "member1", replica(9)))
        for seen, own in [(primary(9), replica(8)), (primary(9, False), replica(9)), (primary(9), {}), ({}, {})]:
            self.assertFalse(rules.has_replayed(seen, "member1", own))

    def test_a_replica_stops_when_another_can_confirm_commits(self):
        self.assertIsNone(self.why(self.roles(1), 2))
        self.assertIn("member2 has not caught up", self.why(self.roles(1)))
        self.assertEqual(self.roles(1).why_not_stop({}, []), "the database has no primary")
        self.assertIsNone(self.roles(2).successor(["member1"]))

    def test_the_primary_goes_only_to_a_synchronous_replica_that_is_current(self):
        self.assertIsNone(self.why(self.roles(0), 1, 2))
        self.assertEqual(self.roles(0, standbys=["member2"]).successor(["member1", "member2"]), "member2")
        self.assertIn("member1 must replay", self.why(self.roles(0), 2))
        self.assertIn("no synchronous replica yet", self.why(self.roles(0, standbys=[]), 1, 2))
        self.assertIn("patronictl resume", self.why(self.roles(0, pause=True), 1, 2))

    def test_the_next_primary_needs_one_current_replica_from_three_members_on(self):
        self.assertIn("member2 has not caught up", self.why(self.roles(0), 1))
        self.assertIsNone(self.why(self.roles(0, present=5), 1, 4))
        self.assertIsNone(self.why(self.roles(0, present=2), 1))

    def test_nobody_waits_for_a_replica_that_cannot_be_had(self):
        for roles in [
            self.roles(0, present=1, standbys=[]),
            self.roles(1, present=2, standbys=[]),
            self.roles(2, wanted=1),
            self.roles(0, standbys=[], synchronous_mode=False),
        ]:
            self.assertEqual((self.why(roles), roles.why_needed()), (None, None))

    def test_a_member_is_needed_until_another_has_its_role(self):
        self.assertIn("primary over", self.roles(0).why_needed())
        self.assertIn("still the synchronous", self.roles(1).why_needed())
        self.assertIn("no other synchronous", self.roles(1, standbys=[]).why_needed())
        self.assertIsNone(self.roles(1, standbys=["member2"]).why_needed())
        between = rules.Roles("member0", "", ["member1"], ["member1"], {"synchronous_mode": True})
        self.assertIn("no primary", between.why_needed())

    def test_a_surplus_member_does_not_become_the_primary_and_yields_to_one_that_stays(self):
        self.assertIn("that stays", self.why(self.roles(0, wanted=2, standbys=["member2"]), 1))
        self.assertTrue(self.roles(2, wanted=2).avoids_sync(False, self.PRIMARY))
        self.assertFalse(self.roles(2, wanted=2).avoids_sync(False, primary(9, streams=False)))
        self.assertFalse(self.roles(2).avoids_sync(False, self.PRIMARY))
        self.assertTrue(self.roles(2).avoids_sync(True, {}))


class SecondRestart(unittest.TestCase):
    def restarts(self, restart, primary_status, own):
        return any([restart.is_due(primary_status, own) for _ in range(10)])

    def test_a_replica_restarts_once_and_after_its_primary(self):
        restart = rules.SecondRestart("member1")
        pending = {**RUNNING, "pending_restart": True, "postmaster_start_time": "first"}
        self.assertFalse(self.restarts(restart, primary(1, pending_restart=True), pending))
        self.assertTrue(self.restarts(restart, primary(1), pending))
        self.assertFalse(self.restarts(restart, primary(1), {**pending, "postmaster_start_time": "second"}))

    def test_a_change_by_hand_restarts_nothing(self):
        restart = rules.SecondRestart("member1")
        own = {**RUNNING, "role": "primary"}
        self.assertFalse(self.restarts(restart, {}, own))
        self.assertFalse(self.restarts(restart, {}, {**own, "pending_restart": True}))


class FirstStart(unittest.TestCase):
    def founders(self, reports):
        return [name for name in reports if rules.why_not_found(name, reports, 3) is None]

    def test_one_member_founds_a_database_when_all_are_known_to_be_empty(self):
        empty = {"member0": None, "member1": None}
        self.assertEqual(self.founders({**empty, "member2": None}), ["member0"])
        self.assertEqual(self.founders(empty), [])
        self.assertEqual(self.founders({**empty, "member2": [1, False, [0, 1]]}), [])

    def test_the_newest_data_leads_and_not_a_primary_of_an_earlier_timeline(self):
        def rank(timeline, place, is_replica):
            control = {
                "Latest checkpoint's TimeLineID": "1",
                "Min recovery ending loc's timeline": str(timeline),
                "Latest checkpoint location": "0/28",
                "Minimum recovery ending location": place,
            }
            return rules.rank_of(control, is_replica)

        reports = {
            "member0": rank(1, "9/0", False),
            "member1": rank(2, "0/F000000", True),
            "member2": rank(2, "0/10000000", True),
        }
        leaders = [name for name in reports if rules.why_not_lead(name, reports, 3, True) is None]
        self.assertEqual(leaders, ["member2"])

    def test_a_restored_member_leads_alone_when_its_patience_ends(self):
        reports = {"member0": [1, False, [0, 1]]}
        self.assertIsNotNone(rules.why_not_lead("member0", reports, 3, True))
        self.assertIsNone(rules.why_not_lead("member0", reports, 3, False))
