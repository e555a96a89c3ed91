# Completes a replica's archive from the primary's, back to the last backup.
#
# A member that was copied anew lacks that log. The primary has it, but gives no backup while a replica can,
# because its pause could cause a failover.

import base64
import json
import time

import wal

SIZES = "select json_object_agg(name, (pg_stat_file('{0}/' || name, true)).size) from pg_ls_dir('{0}') as name"
FILE = "select encode(pg_read_binary_file('{}'), 'base64')"


def lacking(archive, line, last, history):
    # The names of the segments that would join this archive to the last backup, the newest first.
    stored = (text := archive.read("stored")) and wal.Manifest.parse(text)
    if not stored or stored.line != line:
        return []
    sizes = archive.sizes()
    return [name for number in range(last, stored.last, -1) if (name := history.segment(number)) not in sizes]


def borrow(archive, names, ask, limit, deadline):
    # It takes nothing unless it can get and keep them all. Raises OSError.
    if not names:
        return
    theirs = json.loads(ask(SIZES.format(archive.folder)) or "{}")
    sizes = [theirs.get(f"{name}.gz") for name in names]
    if None in sizes or sum(sizes) + sum(archive.sizes().values()) > archive.room(limit):
        return
    for name in names:
        if time.monotonic() > deadline:
            return
        packed = base64.b64decode(ask(FILE.format(archive.path_of(name))))
        with archive.locked(), archive.writing(name) as file:
            file.write(packed)
