# A record of the write-ahead log, as pg_waldump prints it.

import calendar
import re
import time
from typing import NamedTuple

import wal

# With these variables, pg_waldump prints what this file reads.
DUMP_ENV = {"LC_ALL": "C", "TZ": "UTC"}
LINE = re.compile(r"rmgr: (\w+) .*? lsn: (\w+/\w+), prev \S+, desc: (\w+)(.*)")
TIME = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6}")
ENDS = ("COMMIT", "ABORT", "COMMIT_PREPARED", "ABORT_PREPARED")
# All databases share the tables there. Only pg_database is changed in place, as when a drop begins.
SHARED_TABLES = " rel 1664/0/"


class Record(NamedTuple):
    manager: str
    place: int
    kind: str
    details: str

    @staticmethod
    def parse(line):
        found = LINE.match(line)
        return found and Record(found[1], wal.place_of(found[2]), found[3], found[4])

    def time(self):
        found = TIME.search(self.details) if self.manager == "Transaction" else None
        return found and found[0]

    def needs_no_commit(self):
        if (self.manager, self.kind) == ("Heap", "INPLACE"):
            return SHARED_TABLES in self.details
        is_listed = (self.manager, self.kind) in (("Database", "DROP"), ("Transaction", "PREPARE"))
        return is_listed or self.manager == "Tablespace"


def last_end(lines):
    # The time of the last commit or abort, in seconds since 1970 and as text. None: there is none.
    for record in filter(None, map(Record.parse, reversed(lines))):
        if record.kind in ENDS and (at := record.time()):
            whole, fraction = at.split(".")
            return f"{calendar.timegm(time.strptime(whole, '%Y-%m-%d %H:%M:%S'))}.{fraction}"
    return None
