# The archives of a replay. As a program, this is PostgreSQL's restore_command: fetch.py NAME TARGET

import os
import sys

import data
import wal
from archive import DAMAGE, Archive

# These files name the segment that PostgreSQL did not get.
MISSING = "/tmp/missing-segment"
DAMAGED = "/tmp/damaged-segment"
# PostgreSQL takes an exit code up to 125 for the end of the log.
ABORT = 200


def archives():
    # Oldest first. The last one's history is the way of the replay.
    return [Archive(f"{data.REPLAY}/{name}") for name in sorted(os.listdir(data.REPLAY), key=int)]


def fetch(name, target):
    # Returns the exit code.
    sources = archives()
    history = sources[-1].history()
    if name == wal.history_name(history.timeline):
        data.write_whole(target, history.text)
        return 0
    # If PostgreSQL misses a segment, it asks for that of an earlier timeline, which may have other commits.
    if not wal.SEGMENT.fullmatch(name) or name != history.segment(wal.number_of(name, history.segment_bytes)):
        return 1
    holders = [one for one in reversed(sources) if os.path.exists(one.path_of(name))]
    if not holders:
        data.write_whole(MISSING, name)
        return 1
    for archive in holders:
        try:
            if archive.unpack(name, target) == history.segment_bytes:
                return 0
        except DAMAGE as error:
            data.say(f"{archive.path_of(name)} does not unpack: {error}")
    data.write_whole(DAMAGED, name)
    return ABORT


if __name__ == "__main__":
    try:
        sys.exit(fetch(*sys.argv[1:]))
    except Exception as error:
        data.say(f"the archives cannot be read: {error!r}")
        sys.exit(ABORT)
