# A member's decisions, as pure functions. A status is the answer of Patroni's /patroni.

import copy
from collections import deque

# A replica is ready while it has all commits older than this. The time covers a failover, and the
# 30 s for which a long query may hold up the replay.
CURRENT_WITHIN_S = 40
# After this many looks without progress, a replica is copied anew. A server that does not run yet
# gets more, because pg_rewind and the first steps of a recovery show no progress.
LOOKS_WHILE_RUNNING = 30
LOOKS_WHILE_DOWN = 300
# Patroni records a synchronous replica within two of its cycles.
LOOKS_UNTIL_RECORDED = 6
MOST_MEMBERS = 32
NEVER = float("-inf")

# Patroni ignores these parameters in a member's own file, and takes them only from its store.
STORED_PARAMETERS = frozenset(
    """max_connections max_locks_per_transaction max_prepared_transactions max_replication_slots
    max_wal_senders max_worker_processes track_commit_timestamp wal_keep_size wal_level
    wal_log_hints""".split()
)

# A commit waits for one replica, and only that replica may become the primary, so no confirmed
# commit is lost. `ttl` is at Patroni's floor, and `loop_wait` + 2 * `retry_timeout` must not exceed it.
FIRST_CONFIG = {
    "ttl": 20,
    "loop_wait": 2,
    "retry_timeout": 9,
    "synchronous_mode": True,
    "postgresql": {"use_pg_rewind": True},
}


def name_of(number):
    return f"member{number}"


def stays(name, members):
    return name in map(name_of, range(members))


def is_running(status):
    return status.get("state") == "running"


def is_primary(status):
    return is_running(status) and status.get("role") in ("primary", "master")


def streams_to(primary, name):
    return any(
        one.get("application_name") == name and one.get("state") == "streaming"
        for one in primary.get("replication", [])
    )


def first_config(remembered, members):
    # The configuration for an empty store. `remembered` is Patroni's copy of it among the data.
    config = {**FIRST_CONFIG, **remembered, "synchronous_mode_strict": members >= 3}
    # A database whose backup was taken during `patronictl pause` would never start.
    config.pop("pause", None)
    return config


def declared(config, members, parameters):
    # The store's configuration with this deploy's parameters. Values that were set by hand stay.
    config = copy.deepcopy(config)
    notes = config.setdefault("covey", {})
    stored = config.setdefault("postgresql", {}).setdefault("parameters", {})
    wanted = {name: value for name, value in parameters.items() if name in STORED_PARAMETERS}
    for name in notes.get("parameters", []):
        stored.pop(name, None)
    stored.update(wanted)
    notes["parameters"] = sorted(wanted)
    # Members of the former deploy learn from this which members stay.
    notes["members"] = members
    # A primary of Patroni 3 that was promoted in strict mode waits for a replica even after that mode.
    if members < 3:
        config["synchronous_mode_strict"] = False
    return config


def steered(config, name, leader, members):
    # The store's configuration as this member wants it. Members of two deploys must not undo each other.
    config = copy.deepcopy(config)
    notes = config.setdefault("covey", {})
    wants_handover = not stays(leader, members)
    handover = notes.get("handover")
    if handover and (handover["from"] != leader or (handover["by"] == name and not wants_handover)):
        config["synchronous_node_count"] = notes.pop("handover")["count"]
    elif wants_handover and not handover:
        count = config.get("synchronous_node_count", 1)
        notes["handover"] = {"from": leader, "by": name, "count": count}
        # Only a synchronous replica may take over, so all replicas become synchronous.
        config["synchronous_node_count"] = MOST_MEMBERS
    # The next primary needs its own mode before it is promoted.
    if name == notes.get("handover", {}).get("by", leader):
        config["synchronous_mode_strict"] = members >= 3
    return config


def why_not_found(name, reports, members):
    # Why an empty member must not found a database. `reports` has None for an empty member.
    holders = sorted(other for other, rank in reports.items() if rank is not None)
    if holders:
        return f"it waits for a primary, because {holders[0]} has data"
    missing = [other for other in map(name_of, range(members)) if other not in reports]
    if missing:
        return f"it waits for {', '.join(missing)}, which may have data"
    return None if name == name_of(0) else "it waits for member0 to found the database"


def why_not_lead(name, reports, members, is_patient):
    # Why a member with data must not start first when the store does not know who led last.
    ranks = {other: rank for other, rank in reports.items() if rank is not None}
    best = max(sorted(ranks), key=ranks.get, default=name)
    if best != name:
        return f"it waits for {best}, which has the newest data"
    if is_patient and any(name_of(number) not in reports for number in range(members)):
        return "it waits for the other members, which may have newer data"
    return None


def rank_of(control, is_replica):
    # Orders the members' data by pg_controldata. A primary has all the log of its timeline.
    timelines = ("Latest checkpoint's TimeLineID", "Min recovery ending loc's timeline")
    places = ("Latest checkpoint location", "Minimum recovery ending location")
    return [
        max(int(control[key]) for key in timelines),
        not is_replica,
        max([int(half, 16) for half in control[key].split("/")] for key in places),
    ]


def has_replayed(primary, name, replica):
    # The replica's status was asked for after the primary's.
    replayed = replica.get("xlog", {}).get("replayed_location") or 0
    return streams_to(primary, name) and replayed >= primary["xlog"]["location"]


class Roles:
    # Decides when the member `name` can stop, from what the store says of all members.

    def __init__(self, name, leader, standbys, present, config):
        self.name = name
        self.leader = leader
        self.standbys = standbys
        self.config = config
        self.wanted = config.get("covey", {}).get("members", MOST_MEMBERS)
        # The replicas that can take a role over. An operator who has chosen another mode of
        # replication leaves that to Patroni.
        others = present if config.get("synchronous_mode") is True else []
        self.spares = sorted(one for one in others if one not in (name, leader) and stays(one, self.wanted))
        self.must_hand_over = name == leader and bool(self.spares)

    def successor(self, current):
        # `current` has the spares that have replayed the primary's log.
        return next((one for one in current if one in self.standbys), None) if self.must_hand_over else None

    def why_not_stop(self, primary, current):
        if not self.spares:
            return None
        if not is_primary(primary):
            return "the database has no primary"
        lagging = ", ".join(one for one in self.spares if one not in current)
        if not self.must_hand_over:
            return None if current else f"commits need another replica, but {lagging} has not caught up"
        if self.config.get("pause"):
            return "the primary cannot move while Patroni is paused: run 'patronictl resume'"
        standbys = ", ".join(one for one in self.spares if one in self.standbys)
        if not standbys:
            return "the primary has no synchronous replica yet that stays and can take over"
        if not self.successor(current):
            return f"the synchronous replica {standbys} must replay the primary's log before it takes over"
        if self.config.get("synchronous_mode_strict") and lagging and len(current) < 2:
            return f"commits on the next primary need a replica, but {lagging} has not caught up"
        return None

    def why_needed(self):
        # Why the member cannot stop yet, after it has begun to give up its roles.
        if self.name == self.leader:
            return "it has not handed the primary over yet" if self.must_hand_over else None
        # In the middle of Patroni's own switchover nobody has the leader's key.
        if self.spares and not self.leader:
            return "the database has no primary"
        if self.name in self.standbys and self.config.get("synchronous_mode") is True:
            return "it is still the synchronous replica"
        if self.spares and not set(self.spares) & set(self.standbys):
            return "the primary has no other synchronous replica yet"
        return None

    def avoids_sync(self, is_leaving, primary):
        # A surplus member yields to one that stays, so that the primary moves only once.
        is_surplus = not stays(self.name, self.wanted)
        return is_leaving or (is_surplus and any(streams_to(primary, one) for one in self.spares))


class Replication:
    # Follows how current a replica is, and whether it makes progress.

    def __init__(self, name):
        self.name = name
        # The replica has all commits before this time.
        self.current_at = NEVER
        self.marks = deque(maxlen=600)
        self.furthest = (0, "")
        self.idle_looks = 0
        self.is_stuck = False

    def look(self, now, primary, own, segment):
        # `primary` was asked after `now`, and is empty if there is none. `segment` is being replayed.
        replayed = own.get("xlog", {}).get("replayed_location") or 0
        streams = streams_to(primary, self.name)
        if streams and is_running(own):
            self.marks.append((now, primary["xlog"]["location"]))
            while self.marks and self.marks[0][1] <= replayed:
                self.current_at = self.marks.popleft()[0]
        furthest = (max(self.furthest[0], replayed), max(self.furthest[1], segment))
        is_excused = not primary or primary.get("pause") or own.get("state") == "creating replica"
        is_idle = not (streams or is_excused) and furthest == self.furthest
        self.furthest = furthest
        self.idle_looks = self.idle_looks + 1 if is_idle else 0
        self.is_stuck = self.idle_looks >= (LOOKS_WHILE_RUNNING if is_running(own) else LOOKS_WHILE_DOWN)

    def why_not_current(self, now, primary, own):
        if not is_running(own):
            return f"PostgreSQL does not run ({own.get('state', 'Patroni does not answer')})"
        if now - self.current_at <= CURRENT_WITHIN_S:
            return None
        if not primary:
            return "the database has no primary"
        if streams_to(primary, self.name):
            return "it has not caught up with the primary"
        return "it does not replicate"


class UnrecordedStandbys:
    # Notices that the primary's commits wait for a replica that Patroni's store does not name.

    def __init__(self):
        self.looks = 0

    def is_due(self, config, awaited, standbys, own):
        # In strict mode, a primary without a synchronous replica waits for any: "*".
        recorded = {*standbys, "*"} if config.get("synchronous_mode_strict") else set(standbys)
        if config.get("synchronous_mode") is not True or set(awaited) <= recorded:
            self.looks = 0
            return False
        self.looks = (self.looks + 1) % LOOKS_UNTIL_RECORDED
        # Without any replica, Patroni cannot be about to record one.
        return self.looks == 0 or not (recorded or own.get("replication"))


class SecondRestart:
    # A replica cannot start with lower limits than its primary, so lower ones need a second restart.
    #
    # The primary restarts first. An operator's later change of Patroni's store causes no restart.

    def __init__(self, name):
        self.name = name
        # None until the server has run.
        self.is_owed = None
        self.asked_of = None
        self.looks_after_primary = 0

    def is_due(self, primary, own):
        if not is_running(own):
            return False
        server = own.get("postmaster_start_time")
        has_restarted = self.asked_of not in (None, server)
        self.is_owed = self.is_owed is not False and bool(own.get("pending_restart")) and not has_restarted
        # The replica needs a moment to replay the primary's new limits.
        follows = streams_to(primary, self.name) and not primary.get("pending_restart")
        self.looks_after_primary = self.looks_after_primary + 1 if follows else 0
        if not self.is_owed or not (is_primary(own) or self.looks_after_primary > 3):
            return False
        self.asked_of = server
        return True
