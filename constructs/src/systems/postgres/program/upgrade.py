# Begins a switch to another major version.
#
# `step VERSION RUN` runs in the primary, again and again for one run of the job, and prints one text as JSON.
# `undo` runs in any member.

import json
import os
import shutil
import sys
import time

import collations
import convert
import data
import rules
import switch
from lone_server import Failed
from settings import patroni_config
from store import Store, status_at

LONG_S = 24 * 3600
OBSTACLES = """
select coalesce(json_agg(what), '[]') from (
  select format('the logical replication slot %L', slot_name) from pg_replication_slots where slot_type = 'logical'
  union select format('the tablespace %L', spcname) from pg_tablespace where oid >= 16384
  union select format('the prepared transaction %L', gid) from pg_prepared_xacts) as found (what)
"""


class Database:
    def __init__(self):
        config = patroni_config()
        self.name = config["name"]
        self.consul = {**config["consul"], "prefix": config["namespace"]}
        self.store = Store(self.consul, config["scope"])
        self.keys = self.store.read()
        self.last = switch.noted() if switch.noted().get("scope") == self.store.scope else {}
        self.members = [rules.name_of(number) for number in range(int(os.environ["MEMBERS"]))]

    def lagging(self):
        primary = status_at(self.keys.api_of(self.keys.leader))
        return ", ".join(one for one in self.members if one != self.keys.leader and not rules.streams_to(primary, one))

    def begin(self, **record):
        members = sorted({*self.members, *self.keys.below("members/")})
        base = self.last.get("base", self.store.scope)
        record = switch.new_record(base, state="pausing", former=data.version(), members=members, **record)
        if not self.store.write(switch.KEY, record, self.store.read()):
            raise Failed("another switch has begun at the same time")


def check(database, version):
    if version not in data.installed_versions():
        raise Failed(f"the image has only PostgreSQL {', '.join(data.installed_versions())}: choose one of those")
    if lagging := database.lagging():
        raise Failed(f"{lagging} does not replicate: bring it back, and deploy again")
    if obstacles := collations.ask("postgres", OBSTACLES):
        raise Failed(f"an upgrade cannot take {', '.join(obstacles)} along: remove that, and deploy again")
    needed = int(data.psql("dbname=postgres", "select sum(pg_database_size(oid)) from pg_database", within_s=LONG_S))
    # The new server also writes a log.
    lack = (needed * 1.1 - shutil.disk_usage(data.VOLUME).free) / (1 << 20) + 128
    if lack > 0:
        raise Failed(f"the volume must hold the data twice: raise its size by {lack:.0f} MiB or more, and deploy again")
    convert.check(version)


def step(version, run):
    database = Database()
    record = database.keys.json(switch.KEY)
    if int(data.version()) >= int(version):
        if database.last.get("run") == run:
            if lagging := database.lagging():
                return f"waits: PostgreSQL {version} runs, and {lagging} copies the data"
            for name in collations.ask("postgres", data.DATABASES):
                data.psql(data.target_of(name), "set statement_timeout = 0; analyze", within_s=LONG_S)
        return f"done: the data has PostgreSQL {data.version()}"
    if record.get("run") == run and record["state"] == "failed":
        raise Failed(record["why"])
    if not switch.is_under_way(record):
        check(database, version)
        # The shutdown has less to write after this.
        data.psql("dbname=postgres", "checkpoint", within_s=LONG_S)
        database.begin(version=version, holder=database.name, run=run)
    return "waits: the checks have passed, and the members stop"


def undo(is_meant):
    database = Database()
    last = database.last
    if not last or int(last["former"]) > int(last["version"]) or "UPGRADES" not in os.environ:
        raise Failed("the members keep no data from before an upgrade: restore a backup or a time instead")
    if not is_meant:
        raise Failed(f"this goes back to PostgreSQL {last['former']}, without all commits since the upgrade: add --yes")
    if lagging := database.lagging():
        raise Failed(f"{lagging} does not replicate: bring it back first")
    database.begin(version=last["former"], holder=last["holder"])
    while switch.is_under_way(record := database.store.read().json(switch.KEY)):
        time.sleep(1)
    if record["state"] == "failed":
        raise Failed(f"{record['why']}, so PostgreSQL {last['version']} goes on")
    print(f"PostgreSQL {last['former']} starts. Write version: {last['former']} in place of upgradeTo, and deploy.")
    print(f"Then run 'covey volumes backup NAME', because the newest backup has PostgreSQL {last['version']}.")


if sys.argv[1] == "step":
    try:
        print(json.dumps(step(*sys.argv[2:])))
    except (Failed, OSError) as why:
        print(json.dumps(f"failed: {why}\nPostgreSQL {data.version()} goes on, with all its data."))
else:
    data.become_postgres()
    try:
        undo("--yes" in sys.argv)
    except (Failed, OSError) as why:
        sys.exit(f"covey: {why}")
