# Ends the log of a backup with a commit, and writes the archive's manifest.
#
# A replay stops at a time only when it meets a later commit, and an idle database has none.

import contextlib
import hashlib
import os
import sys
import time
import urllib.parse

import borrow
import data
import switch
import wal
from archive import Archive
from settings import Settings, patroni_config
from store import Store

CONFIRMED_WITHIN_S = 10
# A question to the primary takes this long at most.
ANSWER_S = 10

# The transaction gets an id, so its commit is in the log. It must not wait for a replica without end.
MARK = """
set synchronous_commit = local;
select extract(epoch from clock_timestamp())::numeric(20, 6) from txid_current();
select lsn, pg_walfile_name(lsn) from pg_switch_wal() as lsn;
"""
IS_CONFIRMED = """
select not pg_is_in_recovery() and (current_setting('synchronous_standby_names') = '' or exists (
  select from pg_stat_replication where sync_state in ('sync', 'quorum') and flush_lsn >= '{lsn}'))
"""


def primary_of(settings):
    # Returns a function that runs statements on the primary.
    keys = Store(settings.consul, patroni_config()["scope"]).read()
    if keys.leader == settings.name:
        return lambda statements: data.psql("dbname=postgres", statements)
    if "conn_url" not in keys.leader_member:
        raise OSError("the database has no primary")
    server = urllib.parse.urlsplit(keys.leader_member["conn_url"])
    target = f"host={server.hostname} port={server.port} dbname=postgres"
    return lambda statements: data.psql(target, statements, settings.passwords["postgres"][-1])


def comes_true(is_true, deadline):
    while not is_true():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.1)
    return True


def line_of(settings, control):
    # A restore and the undo of an upgrade keep the system identifier, but their log goes another way.
    names = f"{settings.data_uid}-{settings.restore_id or ''}{switch.noted().get('scope', '')}"
    scope = hashlib.sha256(names.encode()).hexdigest()
    return f"{control['Database system identifier']}-{scope[:12]}"


def write_manifest(settings, deadline):
    archive, control, ask = Archive(), data.control(), primary_of(settings)
    until, lsn, name = ask(MARK).replace("|", " ").split()
    confirmed_by = min(deadline, time.monotonic() + CONFIRMED_WITHIN_S)
    # A failover may discard log that the synchronous replica lacks, and reuse the names of its segments.
    # Such a backup is still good by itself, but no replay may build on it.
    if not comes_true(lambda: ask(IS_CONFIRMED.format(lsn=lsn)).strip() == "t", confirmed_by):
        with archive.locked():
            archive.write("manifest", None)
        return
    timeline, segment_bytes = wal.timeline_of(name), int(control["Bytes per WAL segment"])
    last = (wal.place_of(lsn) - 1) // segment_bytes
    name = wal.name_of(timeline, last, segment_bytes)
    await_segment(archive, name, deadline)
    line, history = line_of(settings, control), data.history(timeline)
    # Without that log the backup is still whole, and Covey reports the gap.
    with contextlib.suppress(OSError):
        lacking = borrow.lacking(archive, line, last, history)
        borrow.borrow(archive, lacking, ask, settings.archive_mib << 20, deadline - ANSWER_S)
    with archive.locked():
        names = archive.sizes()
        if name not in names:
            sys.exit(f"the member has no room to archive segment {name}: raise its 'size'")
        archive.describe(wal.Manifest(line, history.unbroken_from(last, names), last, until), history)


def await_segment(archive, name, deadline):
    # The archiver skips a segment if the volume is nearly full, and PostgreSQL marks that one as done too.
    signs = (archive.path_of(name), f"{data.DATA}/pg_wal/archive_status/{name}.done")
    if not comes_true(lambda: any(map(os.path.exists, signs)), deadline):
        sys.exit(f"the member has not archived segment {name} in time: 'covey logs' shows whether its archiver fails")


def main(deadline):
    settings = Settings(os.environ)
    data.become_postgres()
    archive, backup = Archive(), os.environ.get("COVEY_BACKUP")
    # The check runs again after the snapshot. The manifest must stay the one that the snapshot has.
    if backup and archive.read("marked-for") == backup:
        return
    try:
        with archive.locked():
            archive.write("marked-for", None)
        write_manifest(settings, deadline)
        archive.write("marked-for", backup)
    except OSError as error:
        sys.exit(f"the member cannot mark the end of the backup's log: {error}")
