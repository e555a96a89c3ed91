# Chooses a primary when Patroni chooses none.
#
# Patroni promotes only the last primary or its synchronous replica. When members stop one after the
# other, its record shrinks to the last of them, and all others would wait for that one. But in strict
# mode each confirmed commit is on two members, so the furthest of all members but one has them all.

import data
import rules
from store import status_at

# Patroni gets this many looks for its own choice, and the replicas must have stopped replaying.
LOOKS_WITHOUT_PRIMARY = 10
PASSED_OVER = "covey/passed-over/"


def place_of(status):
    # A replica's timeline and position in the log. None: it is no running replica.
    if not rules.is_running(status) or rules.is_primary(status) or not status.get("timeline"):
        return None
    log = status.get("xlog", {})
    return status["timeline"], max(log.get("received_location") or 0, log.get("replayed_location") or 0)


def heir_among(statuses, config):
    # `statuses` has every member. Returns the one that surely has all confirmed commits, or None.
    is_strict = config.get("synchronous_mode") is True and config.get("synchronous_mode_strict")
    places = {name: place for name, status in statuses.items() if (place := place_of(status))}
    if not is_strict or config.get("pause") or any(map(rules.is_primary, statuses.values())):
        return None
    return max(sorted(places), key=places.get) if len(places) >= max(2, len(statuses) - 1) else None


class Succession:
    def __init__(self, settings, store):
        self.name = settings.name
        self.members = settings.members
        self.store = store
        # For each replica, its last place and the number of looks that have found it there.
        self.seen = {}

    def look(self, keys):
        # `keys` were read just now. Raises OSError.
        if keys.leader:
            self.seen = {}
            return
        statuses = self.statuses(keys)
        # A busy member misses some looks, which must not undo its count.
        places = {name: place for name, status in statuses.items() if (place := place_of(status))}
        for name, place in places.items():
            before, looks = self.seen.get(name, (None, 0))
            self.seen[name] = (place, looks + 1 if place == before else 0)
        is_steady = all(self.seen[name][1] >= LOOKS_WITHOUT_PRIMARY for name in places)
        if is_steady and heir_among(statuses, keys.json("config")) == self.name:
            self.seen = {}
            self.ask_for_promotion(keys, places[self.name][0], statuses.keys() - places.keys())

    def statuses(self, keys):
        # Members of two deploys may differ in their number, and a surplus one may still run.
        count = max(self.members, keys.json("config").get("covey", {}).get("members", 0))
        names = {*map(rules.name_of, range(count)), *keys.below("members/"), *keys.standbys}
        return {name: status_at(keys.api_of(name)) for name in names | {keys.json("sync").get("leader") or self.name}}

    def ask_for_promotion(self, keys, timeline, absent):
        for key in (PASSED_OVER + name for name in absent):
            if not (keys.json(key) or self.store.write(key, {"timeline": timeline}, keys)):
                return
        data.say("Patroni promotes no member, but this one has all confirmed commits, so it asks for a failover")
        self.store.write("failover", {"member": self.name}, keys)

    def has_branched(self, keys):
        # A member that was passed over may have begun a timeline that nobody else saw. The heir's has the
        # same number, so neither Patroni nor pg_rewind can tell them apart. Raises OSError.
        note = keys.json(PASSED_OVER + self.name)
        if not note:
            return False
        if keys.leader != self.name and data.is_whole() and rules.rank_of(data.control(), True)[0] > note["timeline"]:
            return True
        self.store.write(PASSED_OVER + self.name, {}, keys)
        return False
