# Copies the data into a folder of another major version, and proves the copy. The data itself stays as it is.

import glob
import json
import os
import re
import shutil
import subprocess
import sys

import collations
import data
import drill
import lone_server
from lone_server import Failed, NoStart

# From version 18 on, text search and pg_trgm follow a database's provider, which before was always libc.
NOT_OF_LIBC = """
select coalesce(json_agg(datname), '[]') from pg_database as own
where datallowconn and to_jsonb(own) ->> 'datlocprovider' <> 'c'
"""


def run(command, target):
    ended = subprocess.run(command, cwd="/tmp", stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    if ended.returncode == 0:
        return
    lines = [line for line in ended.stdout.splitlines() if line.strip() and not line.endswith(" ok")]
    # pg_upgrade only names the files with the cause, and they go with the folder.
    for report in glob.glob(f"{target}/pg_upgrade_output.d/*/*.txt"):
        lines += lines_of(report)[:10]
    for log in re.findall(r'last few lines of "(.+?)"', ended.stdout)[:1]:
        lines += causes_in(lines_of(log))
    raise Failed("\n".join(lines[-25:]))


def lines_of(path):
    with open(path, errors="replace") as file:
        return [line.rstrip() for line in file if line.strip()]


def causes_in(log):
    # pg_restore names the database and the object, and then quotes a statement of any length.
    places = [line for line in log if re.search("connecting to new database|from TOC entry", line)]
    return places[-2:] + ([line for line in log if re.search("error:|FATAL:", line)] or log)[-5:]


def found(version):
    # Makes an empty database that pg_upgrade accepts.
    target, control = data.folder_of(version), data.control()
    shutil.rmtree(target, ignore_errors=True)
    has_checksums = control["Data page checksum version"] != "0"
    checksums = ["--data-checksums"] if has_checksums else ["--no-data-checksums"] if int(version) >= 18 else []
    options = [f"--wal-segsize={int(control['Bytes per WAL segment']) >> 20}", "--encoding=UTF8", "--locale=C.UTF-8"]
    run([data.programs_of(version) + "/initdb", "--no-sync", "-U", "postgres", *checksums, *options, target], target)
    libraries = lone_server.of_today()["shared_preload_libraries"].replace("'", "''")
    settings = f"shared_preload_libraries = '{libraries}'\nmax_locks_per_transaction = 1024\n"
    data.write_whole(target + "/postgresql.auto.conf", settings)
    return target


def pg_upgrade(version, *options):
    target, programs = found(version), data.programs_of(version)
    old = [f"--old-bindir={data.programs_of(data.version())}", f"--old-datadir={data.DATA}"]
    new = [f"--new-bindir={programs}", f"--new-datadir={target}", "--socketdir=/tmp"]
    # No replica runs meanwhile, and 17.0 to 17.5 refuse a limit for slots.
    alone = "--old-options=-c synchronous_commit=local -c max_slot_wal_keep_size=-1"
    run([programs + "/pg_upgrade", *old, *new, alone, *options], target)
    return target


def check(version):
    # Runs beside the server. Raises Failed.
    try:
        pg_upgrade(version, "--check", f"--old-port={os.environ['PGPORT']}")
    finally:
        shutil.rmtree(data.folder_of(version), ignore_errors=True)


def convert(version):
    # With links, a failure would leave no data to go back to.
    target = pg_upgrade(version, "--copy", "--jobs=2")
    for name in ("postgresql.auto.conf", "patroni.dynamic.json"):
        shutil.copy(f"{data.DATA}/{name}", target)
    changes_search = int(data.version()) < 18 <= int(version)
    data.use(target)
    with lone_server.running():
        others = collations.ask("postgres", NOT_OF_LIBC) if changes_search else []
        collations.rebuild({**{name: [] for name in others}, **collations.outdated()})
        for database in json.loads(drill.ask("postgres", data.DATABASES)):
            drill.verify_relations(database)


if __name__ == "__main__":
    try:
        convert(sys.argv[1])
    except (Failed, NoStart, OSError) as why:
        sys.exit(str(why))
