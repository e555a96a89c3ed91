# Begins a switch to another major version.
#
# Its arguments are `upgrade|undo VERSION RUN`. The primary runs it again and again for one run of the job, and it
# prints one text as JSON.

import json
import os
import shutil
import sys

import collations
import convert
import data
import rules
import switch
from lone_server import Failed
from settings import patroni_config
from store import Store, status_at

LONG_S = 24 * 3600
# The upgrade is done by then, so a table whose index calls a broken function only goes without statistics.
ANALYZE = r"""
\set ON_ERROR_STOP off
set statement_timeout = 0;
select format('analyze %s', oid::regclass) from pg_class where relkind in ('r', 'm', 'p') \gexec
"""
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
    if obstacles := collations.ask("postgres", OBSTACLES):
        raise Failed(f"an upgrade cannot take {', '.join(obstacles)} along: remove that, and deploy again")
    needed = int(data.psql("dbname=postgres", "select sum(pg_database_size(oid)) from pg_database", within_s=LONG_S))
    # The new server also writes a log.
    lack = (needed * 1.1 - shutil.disk_usage(data.VOLUME).free) / (1 << 20) + 128
    if lack > 0:
        raise Failed(f"the volume must hold the data twice: raise its size by {lack:.0f} MiB or more, and deploy again")
    convert.check(version)


def begin_upgrade(database, version, run):
    check(database, version)
    # The shutdown has less to write after this.
    data.psql("dbname=postgres", "checkpoint", within_s=LONG_S)
    database.begin(version=version, holder=database.name, run=run)


def begin_undo(database, _version, run):
    last = database.last
    if not last or int(last["former"]) > int(last["version"]):
        raise Failed("the members keep no data from before an upgrade: remove undoUpgrade, and restore a backup")
    database.begin(version=last["former"], holder=last["holder"], run=run)


def step(direction, version, run):
    database = Database()
    record = database.keys.json(switch.KEY)
    is_undo, is_upgraded = direction == "undo", int(data.version()) >= int(version)
    if is_upgraded != is_undo:
        if database.last.get("run") == run:
            if lagging := database.lagging():
                return f"waits: PostgreSQL {data.version()} runs, and {lagging} copies the data"
            for name in collations.ask("postgres", data.DATABASES):
                data.psql(data.target_of(name), ANALYZE, within_s=LONG_S)
        return f"done: the data has PostgreSQL {data.version()}"
    if record.get("run") == run and record["state"] == "failed":
        raise Failed(record["why"])
    if not switch.is_under_way(record):
        if lagging := database.lagging():
            raise Failed(f"{lagging} does not replicate: bring it back, and deploy again")
        (begin_undo if is_undo else begin_upgrade)(database, version, run)
    return "waits: the checks have passed, and the members stop"


try:
    print(json.dumps(step(*sys.argv[1:])))
except (Failed, OSError) as why:
    print(json.dumps(f"failed: {why}\nPostgreSQL {data.version()} goes on, with all its data."))
