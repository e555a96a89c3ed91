# PostgreSQL's archive_command: archiver.py SEGMENT LIMIT_MIB

import contextlib
import os
import shutil
import subprocess
import sys

import data
import log_record
import wal
from archive import Archive

# The transaction gets an id, so its commit is in the log.
TICK = "set synchronous_commit = off; select txid_current();"
TICKS_WITHIN_S = 2


def tick():
    # A replay reaches a time only if it meets a later commit. A large mistake has none until its end, and
    # by then the archive may have overflowed. A server that shuts down takes no connection.
    if not data.is_replica():
        with contextlib.suppress(OSError):
            data.psql("dbname=postgres", TICK, within_s=TICKS_WITHIN_S)


def endangers_volume(path):
    # PostgreSQL keeps each segment until it is archived, so an archiver that falls behind fills the volume.
    folder = os.path.dirname(path)
    waiting = sum(name.endswith(".ready") for name in os.listdir(folder + "/archive_status"))
    return (waiting + 1) * os.path.getsize(path) > shutil.disk_usage(folder).free


def last_end_in(path):
    # It fails at the record that goes on in the next segment.
    command = [data.program("pg_waldump"), "--rmgr=Transaction", path]
    dump = subprocess.run(command, env=log_record.DUMP_ENV, capture_output=True, text=True, errors="replace")
    return log_record.last_end(dump.stdout.splitlines())


def main(path, limit_mib):
    name, limit = os.path.basename(path), int(limit_mib) << 20
    # A replay needs no .partial or .backup file, and the archive has the timeline's history in a file of its own.
    if not wal.SEGMENT.fullmatch(name):
        return
    tick()
    archive = Archive()
    with archive.locked():
        history = data.history(wal.timeline_of(name))
        # After a failover, segments of the former timeline may still wait.
        if not (archive.read("history.json") and history.leads_to(archive.history())):
            archive.follow(history)
        archive.prune(limit)
        if endangers_volume(path):
            data.say(f"segment {name} is not archived, because the volume is nearly full: raise 'size'")
        else:
            archive.store(path, last_end_in(path), limit)


if __name__ == "__main__":
    main(*sys.argv[1:])
