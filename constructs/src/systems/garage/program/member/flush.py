"""Syncs SQLite's log as soon as Garage has written to it.

Even with metadata_fsync, Garage lets SQLite sync that log only at a checkpoint. A power cut of all members would
then lose the objects of up to half a minute.
"""

import ctypes
import os
from contextlib import suppress

from garage import DATABASE

IN_MODIFY = 2


def flush_forever():
    libc = ctypes.CDLL(None, use_errno=True)
    changes = libc.inotify_init()
    if changes < 0 or libc.inotify_add_watch(changes, bytes(DATABASE.parent), IN_MODIFY) < 0:
        raise OSError(ctypes.get_errno(), "inotify cannot watch the database; raise fs.inotify.max_user_instances")
    while True:
        # SQLite replaces the file when its last connection closes.
        with suppress(FileNotFoundError), open(f"{DATABASE}-wal", "rb", buffering=0) as log:
            os.fdatasync(log.fileno())
        os.read(changes, 65_536)
