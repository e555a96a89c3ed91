# Watches a member while its Patroni runs, and does what Patroni leaves to an operator.

import base64
import contextlib
import time
import urllib.error
import urllib.parse

import collations
import data
import handover
import passwords
import rules
import switch
from archive import Archive
from store import Keys, call, status_at
from succession import Succession


class Watch:
    def __init__(self, settings, store, health):
        self.settings = settings
        self.store = store
        self.health = health
        self.keys = Keys({})
        self.replication = rules.Replication(settings.name)
        self.has_set_passwords = False
        self.has_files = False
        self.unrecorded = rules.UnrecordedStandbys()
        # None while Patroni does not answer.
        self.avoids_sync = None
        self.restart = rules.SecondRestart(settings.name)
        self.succession = Succession(settings, store)
        self.has_branched = False
        self.party = switch.Party(settings.name)
        # The record of a switch to another major version, while one is under way.
        self.switch = None

    def look(self):
        now = time.monotonic()
        # While Consul elects a leader, the last keys are the best guess.
        with contextlib.suppress(OSError):
            self.keys = self.store.read()
            self.switch = self.party.under_way(self.store, self.keys)
            self.has_branched = self.succession.has_branched(self.keys)
            self.steer()
            self.succession.look(self.keys)
            if self.settings.archive_mib:
                Archive().note_stored(self.keys.json("covey/stored").get("manifest"), self.settings.archive_mib << 20)
        leads = self.keys.leader == self.settings.name
        primary = {} if leads else self.primary()
        own = status_at(f"http://{self.settings.api}/patroni")
        roles = self.keys.roles_for(self.settings.name)
        self.avoids_sync = roles.avoids_sync(handover.is_leaving(), primary) if own else None
        segment = "" if rules.is_running(own) else data.segment_in_recovery()
        self.replication.look(now, primary, own, segment)
        if primary and self.has_branched:
            self.replication.is_stuck = True
        if self.restart.is_due(primary, own):
            self.restart_server()
        if leads and self.restart.is_owed:
            self.health.set("it restarts for its parameters")
        elif leads and rules.is_primary(own):
            self.replication.current_at = now
            with contextlib.suppress(OSError):
                self.release_commits(own)
            self.health.set(self.why_not_serving(), current_at=now)
        else:
            self.has_set_passwords = False
            self.look_as_replica(now, primary, own)

    def look_as_replica(self, now, primary, own):
        why = self.replication.why_not_current(now, primary, own)
        if primary and len(self.settings.passwords["members"]) > 1:
            # This finds the password that the primary takes.
            with contextlib.suppress(OSError):
                self.ask_primary("IDENTIFY_SYSTEM;")
        is_replica = why is None and not rules.is_primary(own)
        had_files, self.has_files = self.has_files, not data.is_empty()
        # A copy from a living primary has failed, perhaps for lack of room.
        if had_files and not self.has_files and primary:
            data.drop_stale()
        if why is None:
            data.drop_stale()
            why = self.take_over()
        self.health.set(why, self.replication.current_at, is_replica)

    def primary(self):
        status = status_at(self.keys.api_of(self.keys.leader))
        return status if rules.is_primary(status) else {}

    def steer(self):
        keys, settings = self.keys, self.settings
        if keys.leader and "config" in keys:
            config = rules.steered(keys.json("config"), settings.name, keys.leader, settings.members)
            self.store.write("config", config, keys)

    def take_over(self):
        # Covey stops surplus members when all others are ready, so the primary must move first.
        keys, name = self.keys, self.settings.name
        # In the middle of a switchover nobody has the leader's key.
        leader = keys.leader or keys.json("sync").get("leader")
        if not leader or rules.stays(leader, self.settings.members):
            return None
        if keys.leader and name in keys.standbys and not keys.json("failover").get("member"):
            with contextlib.suppress(OSError):
                self.store.write("failover", {"leader": leader, "member": name}, keys)
        return f"it waits for {leader}, which is to stop, to hand the primary over"

    def release_commits(self, own):
        # Patroni 3 compares the replicas with its store, and not with the server.
        #
        # If it drops a replica after the server was told of it, but before the store was, commits wait
        # for that replica forever. A name in the store that no member has makes Patroni correct both.
        keys = self.keys
        if self.unrecorded.is_due(keys.json("config"), data.awaited_standbys(), keys.standbys, own):
            standbys = ",".join(sorted({*keys.standbys, "nobody"}))
            self.store.write("sync", {"leader": self.settings.name, "sync_standby": standbys}, keys)

    def why_not_serving(self):
        if not self.has_set_passwords:
            try:
                self.set_passwords()
            except OSError as error:
                return f"it cannot set the passwords: {error}"
            self.has_set_passwords = True
            data.drop_stale()
            self.mend_indexes()
        return None

    def mend_indexes(self):
        # PostgreSQL warns each session of what is left, and data without a server would be worse.
        try:
            if outdated := collations.outdated():
                self.health.set("it rebuilds indexes for the collations of its image")
                collations.rebuild(outdated)
        except OSError as error:
            data.say(f"indexes may be in the order of another collation, so run REINDEX DATABASE: {error}")

    def set_passwords(self):
        # They may have changed since the first start, and an older member may have set its own.
        quiet = "set log_statement = none; set log_min_error_statement = panic;"
        statements = ["set synchronous_commit = local;", quiet]
        own, members = self.settings.passwords["postgres"], self.settings.passwords["members"]
        statements.append(passwords.accepting("postgres", own))
        for role, password in (("postgres", own[-1]), ("replicator", members[-1]), ("rewinder", members[-1])):
            quoted = password.replace("'", "''")
            statements.append(f"alter role {role} password '{quoted}';")
        data.psql("dbname=postgres", "\n".join(statements))
        self.settings.member_password = members[-1]

    def restart_server(self):
        data.say("restarting PostgreSQL for its parameters")
        self.ask_patroni("restart", {"restart_pending": True})

    def ask_patroni(self, action, body):
        login = base64.b64encode("{username}:{password}".format(**self.settings.api_login).encode())
        headers = {"Authorization": "Basic " + login.decode()}
        # Patroni answers with plain text, and finishes the action if the call gives up.
        with contextlib.suppress(OSError):
            try:
                call("POST", f"http://{self.settings.api}/{action}", body, headers)
            except urllib.error.HTTPError as refusal:
                data.say(f"Patroni refuses the {action}: {refusal.read().decode()}")

    def why_keep_data(self):
        # Why this member's data must not make way for a new copy. None: the primary can replace it.
        try:
            keys = self.keys = self.store.read()
            if not self.primary() or self.settings.name in (keys.leader, *keys.standbys):
                return "a failover may need its data"
            found = self.ask_primary("IDENTIFY_SYSTEM;")
        except OSError as error:
            return f"the primary gives no copy: {error}"
        if found.split("|")[0] != data.control()["Database system identifier"]:
            return "the primary has another database"
        return None

    def renew_slot(self):
        # A new copy cannot stream through a slot that is missing or has lost its log, and Patroni may not notice.
        name = self.settings.name
        for command in (f"DROP_REPLICATION_SLOT {name};", f"CREATE_REPLICATION_SLOT {name} PHYSICAL RESERVE_WAL;"):
            # Patroni may drop or create the slot at the same time.
            with contextlib.suppress(OSError):
                self.ask_primary(command)

    def ask_primary(self, command):
        # Sends a command of the replication protocol. Raises OSError.
        source = urllib.parse.urlsplit(self.keys.leader_member["conn_url"])
        target = f"host={source.hostname} port={source.port} user=replicator replication=true"
        settings = self.settings
        *first, last = sorted(settings.passwords["members"], key=lambda one: one != settings.member_password)
        for password in first:
            with contextlib.suppress(OSError):
                return self.ask_with(target, command, password)
        return self.ask_with(target, command, last)

    def ask_with(self, target, command, password):
        answer = data.psql(target, command, password)
        self.settings.member_password = password
        return answer
