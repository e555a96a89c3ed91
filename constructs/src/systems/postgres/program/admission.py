# Holds a member back until Patroni can start without harm to the database.

import time

import data
import rules
import switch
from store import Store, status_at

# How long a member with data waits for the others' reports when the store knows no former leader.
REPORTS_WITHIN_S = 20
# A member's key outlives it by twice the time of its Consul session at most.
KEYS_EXPIRE_S = 30


class Wait(Exception):
    # The member cannot start yet. The message says why.
    pass


def is_usable():
    return data.is_whole() and not data.is_unproven_copy()


class Admission:
    def __init__(self, settings):
        self.settings = settings
        self.since = time.monotonic()
        self.party = switch.Party(settings.name)

    def admit(self):
        # Returns the store, the major version, and whether this member founds the database.
        settings = self.settings
        store, last = switch.follow(settings.consul, self.choose_store())
        keys = store.read()
        self.await_switch(store, keys, last)
        primary = status_at(keys.api_of(keys.leader))
        if is_usable() and not switch.is_left_behind(last):
            self.await_turn(store, keys)
            self.forget_position(store, keys)
            version, founds = data.version(), False
        elif rules.is_primary(primary):
            if not data.is_empty():
                data.say("its data is incomplete or of another major version, so it copies the primary's")
                data.set_aside()
            version, founds = str(primary["server_version"] // 10000), False
        else:
            self.await_founding(store, keys, last)
            version, founds = settings.version or data.installed_versions()[-1], True
        config = keys.json("config") or rules.first_config(data.remembered_config(), settings.members)
        config = rules.declared(config, settings.members, settings.parameters)
        if not store.write("config", config, keys):
            raise Wait("another member is changing Patroni's configuration")
        return store, version, founds

    def await_switch(self, store, keys, last):
        name = self.settings.name
        if record := self.party.under_way(store, keys):
            self.party.stand_by(store, keys, record)
            self.since = time.monotonic()
            raise Wait(f"the members switch to PostgreSQL {record['version']}")
        switch.put_in_place(last, name)
        # A snapshot has brought other data back, and no other member has any.
        if self.settings.members == 1 and is_usable() and switch.is_left_behind(last):
            own = {"version": data.version(), "former": last["version"], "system": switch.system_of(data.DATA)}
            store.write(switch.KEY, switch.new_record(last["base"], state="done", holder=name, **own), keys)
            raise Wait("its data is from before an upgrade")

    def choose_store(self):
        # Each restore begins a scope, because the old keys describe other data and other leaders.
        settings = self.settings
        first = Store(settings.consul, settings.data_uid)
        if not settings.restore_id:
            return first
        store = Store(settings.consul, f"{settings.data_uid}-{settings.restore_id}")
        keys = store.read()
        if "covey/uses-first-scope" in keys:
            return first
        if "config" in keys or not first.read().below("members/"):
            return store
        # Members of release 0.2.0 stay in the first scope after a restore. A member that left them
        # would become a second primary.
        if time.monotonic() - self.since > KEYS_EXPIRE_S:
            store.write("covey/uses-first-scope", {}, keys)
        raise Wait("it waits for the keys of the former members to expire")

    def await_turn(self, store, keys):
        # Patroni lets any member lead if it has no record, and would rewind the newer data of the others.
        if any(key in keys for key in ("leader", "sync", "status")):
            return
        reports = self.report(store, keys, rules.rank_of(data.control(), data.is_replica()))
        is_patient = time.monotonic() - self.since < REPORTS_WITHIN_S
        why = rules.why_not_lead(self.settings.name, reports, self.settings.members, is_patient)
        if why:
            raise Wait(why)

    def forget_position(self, store, keys):
        # After the restore of a snapshot, Patroni would wait for a member with newer data, and there is none.
        is_alone = self.settings.members == 1 and set(keys.below("members/")) <= {self.settings.name}
        if is_alone and "status" in keys:
            store.write("status", {**keys.json("status"), "optime": 0}, keys)

    def await_founding(self, store, keys, last):
        reports = self.report(store, keys, None if data.is_empty() else [0, False, [0, 0]])
        # The key is empty while member 0 founds the database.
        if keys.text("initialize") or self.settings.restore_id or last:
            raise Wait(
                "it waits for a primary to copy the data from. If all members have lost the data, "
                "restore a backup with 'covey volumes restore'"
            )
        why = rules.why_not_found(self.settings.name, reports, self.settings.members)
        if why:
            raise Wait(why)

    def report(self, store, keys, rank):
        # Tells the others how new this member's data is, and returns all such reports.
        name = self.settings.name
        store.write("covey/data/" + name, {"rank": rank}, keys)
        return {**{other: one["rank"] for other, one in keys.below("covey/data/").items()}, name: rank}
