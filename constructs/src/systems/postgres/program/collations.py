# Rebuilds the indexes that another version of a collation has sorted, as in data of another image.

import json

import data

# Unused collations do not count, or a new version of ICU would rebuild every database.
OUTDATED = """
select coalesce(json_agg(format('alter collation %s refresh version;', oid::regcollation)), '[]') from pg_collation
where case when collversion is not null and oid in (
  select attcollation from pg_attribute union select refobjid from pg_depend where refclassid = 'pg_collation'::regclass
) then collversion <> pg_collation_actual_version(oid) end
"""
# PostgreSQL 14 notes no version for a database.
OF_DATABASE = """
select json_build_array(format('alter database %I refresh collation version;', datname))
from pg_database where datname = current_database() and datcollversion <> pg_database_collation_actual_version(oid)
"""
REBUILD = """
set synchronous_commit = local;
set statement_timeout = 0;
set default_transaction_read_only = off;
select format('reindex database %I', current_database()) \\gexec
"""
REBUILDS_WITHIN_S = 24 * 3600


def ask(database, query):
    return json.loads(data.psql(data.target_of(database), "set search_path = pg_catalog;" + query) or "[]")


def outdated():
    # For each such database, the statements that note the present versions. Raises OSError.
    queries = [OUTDATED, OF_DATABASE] if int(data.version()) >= 15 else [OUTDATED]
    found = {name: [one for query in queries for one in ask(name, query)] for name in ask("postgres", data.DATABASES)}
    return {name: statements for name, statements in found.items() if statements}


def rebuild(databases):
    # The versions come last, so that an interrupted run begins again. Raises OSError.
    for database, statements in databases.items():
        data.say(f"rebuilding the indexes of database '{database}', because its collation may have changed")
        data.psql(data.target_of(database), REBUILD + "\n".join(statements), within_s=REBUILDS_WITHIN_S)
