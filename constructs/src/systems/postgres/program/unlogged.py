# Names the unlogged tables for whoever restores a backup, because every restore empties them.

import contextlib
import glob
import json
import os

import data

# Covey shows the lines of this file after a restore and after a drill.
NOTES = data.VOLUME + "/.covey-restore-notes"
TABLES = """
select string_agg(oid::regclass::text, ', ' order by oid) from pg_class where relkind = 'r' and relpersistence = 'u'
"""


def has_any():
    # Only an unlogged relation has such a file. A query would need a connection to each database.
    return any(glob.glob(f"{data.DATA}/{folder}/*/*_init") for folder in ("base", "pg_tblspc/*/*"))


def notes():
    for database in json.loads(data.psql("dbname=postgres", data.DATABASES)):
        if tables := data.psql(data.target_of(database), TABLES).strip():
            yield f"a restore empties these unlogged tables of database '{database}': {tables}\n"


def write_notes():
    # A backup without the notes is better than none.
    with contextlib.suppress(OSError):
        if has_any():
            data.write_whole(NOTES, "".join(notes()))
        else:
            os.remove(NOTES)
