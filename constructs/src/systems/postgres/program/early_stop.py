# Finds the place before which a replay must stop, if PostgreSQL's own stop would come too late.
#
# PostgreSQL replays all records up to the first commit or abort after its target. A few of those take
# effect without a commit: DROP DATABASE has deleted the files by then, and PREPARE keeps its locks.

import os
import subprocess
import tempfile

import data
import fetch
import wal
from log_record import DUMP_ENV, ENDS, Record


def as_in_log(time):
    # Turns 2027-01-05T14:03:00.25Z into the form of pg_waldump, which sorts as text.
    whole, _, fraction = time.removesuffix("Z").replace("T", " ").partition(".")
    return f"{whole}.{fraction:0<6}"


def stretch_around(time, records, start):
    # Returns the place after the last transaction up to the time, and that of PostgreSQL's own stop.
    limit = as_in_log(time)
    for record in records:
        if not (at := record.time()):
            continue
        if at <= limit:
            start = record.place + 1
        elif record.kind in ENDS:
            return start, record.place
    return None


class Log:
    # Reads the archives with room for two segments, because a record may continue in the next one.

    def __init__(self, history, folder):
        self.history = history
        self.folder = folder

    def unpack(self, number):
        # pg_waldump reads only one timeline, so all segments get the name of the last.
        name = wal.name_of(self.history.timeline, number, self.history.segment_bytes)
        path = f"{self.folder}/{name}"
        return path if fetch.unpack(self.history.segment(number), path) else None

    def records(self, start, *options):
        # Ends at a missing or damaged segment, which the replay then names.
        size = self.history.segment_bytes
        number = start // size
        path = self.unpack(number)
        while path:
            following = self.unpack(number + 1)
            end = (number + (2 if following else 1)) * size
            is_whole = yield from self.dump(number * size, end, options)
            os.remove(path)
            path, number = is_whole and following, number + 1

    def dump(self, start, end, options):
        # Yields the records that begin in the segment at `start`. Returns whether those are all.
        places = [f"--timeline={self.history.timeline}", f"--start={wal.lsn_of(start)}", f"--end={wal.lsn_of(end)}"]
        command = [data.program("pg_waldump"), f"--path={self.folder}", *places, *options]
        pipes = {"stdout": subprocess.PIPE, "stderr": subprocess.DEVNULL, "text": True, "errors": "replace"}
        with subprocess.Popen(command, env=DUMP_ENV, **pipes) as dump:
            for record in filter(None, map(Record.parse, dump.stdout)):
                if record.place >= start + self.history.segment_bytes:
                    return True
                yield record
        return dump.returncode == 0


def find(time, history, start, is_in_backup):
    # `start`: the archives have the log from this place on. None: PostgreSQL's own stop is right.
    with tempfile.TemporaryDirectory() as folder:
        stretch = stretch_around(time, Log(history, folder).records(start, "--rmgr=Transaction"), start)
    if not stretch:
        return None
    start, end = stretch
    with tempfile.TemporaryDirectory() as folder:
        for record in Log(history, folder).records(start):
            if record.place >= end:
                break
            # A replay cannot stop before the end of its backup.
            if record.place >= start and record.needs_no_commit() and not is_in_backup(record.place):
                return record.place
    return None
