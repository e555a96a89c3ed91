"""backup.py check|before|after: gives a snapshot of this volume a copy of the database in which all objects are whole.

Two members confirm a write, so the third one's own files may lack it, or have an object's row without its blocks.
"""

import os
import shutil
import sqlite3
import sys
import time
from contextlib import closing, suppress

import garage
import peers
import tables

FOLDER = garage.DATA / "backup"
COPY = FOLDER / "db.sqlite"
# It has the blocks of the copy that the member's own folder lacks, or may lose before the snapshot.
KEPT = FOLDER / "blocks"
# It has the copy's ctime, and the number of blocks that no member had.
STAMP = FOLDER / "stamp"
ATTEMPTS = 10
ABANDONED_S = 86_400


def before():
    shutil.rmtree(FOLDER, ignore_errors=True)
    KEPT.mkdir(parents=True)
    members = peers.sources()
    copy_database(members)
    lost = sum(not peers.copy_block(block, members, KEPT) for block in missing_blocks())
    STAMP.write_text(f"{COPY.stat().st_ctime_ns} {lost}")


def copy_database(members):
    earlier = set()
    for _ in range(ATTEMPTS):
        peers.catch_up_rows(members)
        COPY.unlink(missing_ok=True)
        with tables.opened() as source, closing(sqlite3.connect(COPY)) as target:
            source.backup(target)
        with tables.opened(COPY) as copy:
            torn = {version for _, version, blocks in tables.objects(copy) if blocks is None}
        # An object that stays torn is so in all members. It must not stop the backups of the others,
        # and the drill names it.
        if torn <= earlier:
            return
        earlier = torn
    raise OSError(f"each of {ATTEMPTS} copies of the database had an object whose rows were still on their way")


def missing_blocks():
    with tables.opened(COPY) as copy:
        for _, _, blocks in tables.objects(copy):
            yield from (one for one in blocks or [] if not (tables.file_of(one) or tables.file_of(one, KEPT)))


def after():
    try:
        if STAMP.exists() and sum(1 for _ in missing_blocks()) > int(STAMP.read_text().split()[1]):
            raise OSError("Garage deleted blocks of the backup while the snapshot was taken")
    finally:
        shutil.rmtree(FOLDER, ignore_errors=True)


def keep_blocks():
    """Garage deletes a block ten minutes after its last object, and a snapshot may take longer."""
    if not KEPT.exists():
        return
    if time.time() - FOLDER.stat().st_mtime > ABANDONED_S:
        return shutil.rmtree(FOLDER, ignore_errors=True)
    for block in tables.counted_blocks(in_use=False):
        if file := tables.file_of(block):
            # Each level is made alone, so that a folder which `after` has removed does not come back.
            with suppress(FileExistsError, FileNotFoundError):
                (KEPT / block[:2]).mkdir(exist_ok=True)
                (KEPT / block[:2] / block[2:4]).mkdir(exist_ok=True)
                os.link(file, KEPT / file.relative_to(garage.BLOCKS))


def is_copy():
    """Whether the volume was copied from a snapshot. Every way to copy a file gives it a new ctime."""
    return STAMP.exists() and int(STAMP.read_text().split()[0]) != COPY.stat().st_ctime_ns


def put_in_place():
    """It is safe to repeat. The layout goes too, because the number of members may be another."""
    for file in KEPT.glob("*/*/*"):
        target = garage.BLOCKS / file.relative_to(KEPT)
        target.parent.mkdir(parents=True, exist_ok=True)
        file.replace(target)
    shutil.rmtree(garage.META)
    garage.META.mkdir()
    os.link(COPY, garage.DATABASE)
    os.sync()


if __name__ == "__main__":
    try:
        {"check": peers.sources, "before": before, "after": after}[sys.argv[1]]()
    except garage.FAILURES as error:
        sys.exit(f"covey: {error}")
