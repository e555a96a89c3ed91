# Makes the restored copy of a refresh fit for another stage: scrub.py [COMMAND...]
#
# The user's command runs while PostgreSQL does. The copy becomes the database only if all of this succeeds.

import contextlib
import glob
import json
import os
import shutil
import subprocess
import sys

import data
import lone_server
from lone_server import Failed, NoStart

PSQLRC = "/tmp/psqlrc"
# These would let the copy reach the original's partners, or let the original's passwords open the copy.
# The members and the databases' keepers set this stage's passwords when the copy has become the primary.
DETACH = r"""
select format('rollback prepared %L', gid) from pg_prepared_xacts where database = current_database() \gexec
select format('alter subscription %I disable', subname),
  format('alter subscription %I set (slot_name = none)', subname),
  format('drop subscription %I', subname)
from pg_subscription join pg_database on pg_database.oid = subdbid where datname = current_database() \gexec
select format('alter role %I password null', rolname) from pg_authid where rolpassword is not null \gexec
alter system reset archive_command;
"""
# Changed rows stay in their pages until the table is rewritten, and the planner's statistics quote values.
PURGE = """
delete from pg_statistic;
delete from pg_statistic_ext_data;
vacuum full;
analyze;
"""
# The original may have set limits or a role for its databases.
UNLIMITED = "-c statement_timeout=0 -c default_transaction_read_only=off -c role=none"


def remove(path):
    if os.path.isdir(path) and not os.path.islink(path):
        shutil.rmtree(path)
    else:
        with contextlib.suppress(FileNotFoundError):
            os.remove(path)


def keep_only_database():
    # The archive, dumps, logs and the data of other major versions have rows that no scrub reaches.
    kept = [data.DATA, *map(os.path.realpath, glob.glob(data.DATA + "/pg_tblspc/*"))]
    for entry in os.scandir(data.VOLUME):
        if not any(f"{one}/".startswith(entry.path + "/") for one in kept):
            remove(entry.path)
    for pattern in ("log", "pg_replslot/*", "pg_stat/*", "pg_stat_tmp/*"):
        for path in glob.glob(f"{data.DATA}/{pattern}"):
            remove(path)


def in_each_database(statements):
    for database in json.loads(data.psql(data.target_of("postgres"), data.DATABASES, within_s=None)):
        try:
            data.psql(data.target_of(database), statements, within_s=None)
        except OSError as error:
            raise Failed(
                f"The copy's database '{database}' cannot be cleaned ({error}): remove that cause, and refresh again."
            ) from None


def run(command):
    # Without this, psql exits with 0 after an error in a file.
    data.write_whole(PSQLRC, "\\set ON_ERROR_STOP on\n")
    try:
        code = subprocess.run(command, env={**os.environ, "PSQLRC": PSQLRC}).returncode
    except OSError as error:
        raise Failed(f"The scrub does not start ({error}): correct refreshFrom.scrub.") from None
    if code != 0:
        raise Failed(f"The scrub has exited with {code}, for the reason above: correct refreshFrom.scrub.")


def scrub(command):
    os.environ["PGOPTIONS"] = UNLIMITED
    try:
        with lone_server.running():
            in_each_database(DETACH)
            if command:
                run(command)
                in_each_database(PURGE)
        # The log has the former rows too. After a clean shutdown, the data needs none of it.
        subprocess.run([data.program("pg_resetwal"), data.DATA], check=True)
        # Patroni starts the data as a standby, which refuses the wal_level that the reset has noted.
        with lone_server.running():
            pass
    except NoStart as error:
        raise Failed(f"PostgreSQL does not start from the backup ({error}): run a drill of the original.") from None
    data.say("the copy is scrubbed" if command else "the copy has the original's rows")


if __name__ == "__main__":
    # Only root can remove the files of every user.
    if data.is_whole():
        keep_only_database()
    lone_server.run_check(lambda: scrub(sys.argv[1:]))
