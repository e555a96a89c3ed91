# Proves that PostgreSQL can use a restored copy. It may run again on the same copy.

import json
import os
import subprocess

import data
import lone_server
from archive import DAMAGE, Archive
from lone_server import Failed, NoStart

WAY_OUT = "check the member that made the backup, and back up again."
# An interrupted DROP DATABASE leaves the limit -2.
DATABASES = "select json_agg(datname) from pg_database where datallowconn and datconnlimit <> -2"
# The check has only spare processor time.
ANSWERS_WITHIN_S = 300


def ask(database, query):
    try:
        return data.psql(data.target_of(database), query, within_s=ANSWERS_WITHIN_S)
    except OSError as error:
        raise Failed(f"The backup's database '{database}' does not answer ({error}): {WAY_OUT}") from None


def open_databases():
    try:
        with lone_server.running():
            databases = json.loads(ask("postgres", DATABASES))
            for database in databases:
                ask(database, "select count(*) from pg_class")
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
