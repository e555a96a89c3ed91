# Proves that PostgreSQL can use a restored copy. It may run again on the same copy.

import json
import os
import subprocess

import data
import lone_server
from archive import DAMAGE, Archive
from lone_server import Failed, NoStart

WAY_OUT = "check the member that made the backup, and back up again."
# Relations without a file, or with less than half of their pages. VACUUM and TRUNCATE correct the catalog.
SHRUNK = """
select coalesce(json_agg(json_build_array(oid::regclass::text, pages, relpages) order by oid), '[]')
from pg_class, pg_relation_filepath(oid) as path,
  lateral (select case when (pg_stat_file(path, true)).size is not null
    then pg_relation_size(oid) / current_setting('block_size')::int end as pages) as found
where path is not null and relpersistence = 'p' and (pages is null or pages < relpages / 2)
"""
# The check has only spare processor time.
ANSWERS_WITHIN_S = 300


def ask(database, query):
    try:
        return data.psql(data.target_of(database), query, within_s=ANSWERS_WITHIN_S)
    except OSError as error:
        raise Failed(f"The backup's database '{database}' does not answer ({error}): {WAY_OUT}") from None


def verify_relations(database):
    # Checksums find no page that is gone.
    for name, pages, listed in json.loads(ask(database, SHRUNK)):
        if pages is None:
            raise Failed(f"The backup lacks the file of '{name}' in database '{database}': {WAY_OUT}")
        raise Failed(
            f"In the backup, '{name}' of database '{database}' has {pages} of the {listed} pages that the catalog "
            "lists: if it has lost rows, restore an earlier backup. Otherwise run ANALYZE there, and back up again."
        )


def open_databases():
    try:
        with lone_server.running():
            databases = json.loads(ask("postgres", data.DATABASES))
            for database in databases:
                verify_relations(database)
    except NoStart as error:
        raise Failed(f"PostgreSQL does not start from the backup ({error}): {WAY_OUT}") from None
    data.say(f"PostgreSQL {data.version()} has started, and {len(databases)} databases answer")


def verify_pages():
    if data.control()["Data page checksum version"] == "0":
        return
    if subprocess.run([data.program("pg_checksums"), "--check", data.DATA]).returncode != 0:
        raise Failed(f"The backup has damaged pages, which the lines above name: {WAY_OUT}")


def verify_archive():
    archive = Archive()
    manifest = archive.manifest()
    if not manifest:
        return
    history = archive.history()
    for name in map(history.segment, range(manifest.first, manifest.last + 1)):
        try:
            if archive.unpack(name, os.devnull) != history.segment_bytes:
                raise EOFError("it has the wrong size")
        except DAMAGE as error:
            raise Failed(f"Segment {name} of the backup's archive does not unpack ({error}): {WAY_OUT}") from None
    data.say(f"the archive's segments {manifest.first} to {manifest.last} unpack")


def drill():
    open_databases()
    verify_pages()
    verify_archive()
