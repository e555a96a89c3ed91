# A plan runs this text in a member of any image. It exits with 0 if Covey's own image is proven to serve the
# data alike, and otherwise says why not.

import json
import os
import subprocess
import sys

VERSIONS, REINDEXES = sys.argv[1].split(), sys.argv[2] == "true"
# Their order is that of the code points in every version of glibc from 2.35 on.
STEADY = "('C', 'POSIX', 'C.UTF-8', 'C.utf8', 'c.utf-8')"
# Those of PostgreSQL's own packages, and pgvector.
LIBRARIES = set(
    """_int adminpack amcheck auth_delay auto_explain autoinc bloom btree_gin btree_gist citext cube dblink dict_int
    dict_snowball dict_xsyn earthdistance file_fdw fuzzystrmatch hstore insert_username isn lo ltree moddatetime
    old_snapshot pageinspect passwordcheck pg_buffercache pg_freespacemap pg_logicalinspect pg_prewarm
    pg_stat_statements pg_surgery pg_trgm pg_visibility pg_walinspect pgcrypto pgoutput pgrowlocks pgstattuple plpgsql
    postgres_fdw refint seg sslinfo tablefunc tcn test_decoding tsm_system_rows tsm_system_time unaccent uuid-ossp
    vector""".split()
)
OF_DATABASE = f"""
select json_build_object(
  'libraries', (select json_agg(distinct probin) from pg_proc where probin is not null and oid >= 16384),
  'collations', (select json_agg(name) from (
    select coalesce(nullif(datcollate, 'C'), datctype) as name from pg_database as own
    where datname = current_database() and (
      datcollate not in {STEADY} or datctype not in {STEADY} or to_jsonb(own) ->> 'datlocprovider' = 'i')
    union select collname from pg_collation
    where (collprovider = 'i' or collprovider = 'c' and collcollate not in {STEADY}) and oid in (
      select attcollation from pg_attribute
      union select refobjid from pg_depend where refclassid = 'pg_collation'::regclass and deptype <> 'p')) as used))
"""
OF_SERVER = """
select json_build_object(
  'version', current_setting('server_version_num')::int / 10000,
  'databases', (select json_agg(datname) from pg_database where datallowconn and datconnlimit <> -2),
  'libraries', (select json_agg(name) from (
    select plugin::text from pg_replication_slots where plugin is not null
    union select regexp_split_to_table(setting, '[ ,"]+') from pg_settings where name like '%preload_libraries'
  ) as loaded (name) where name <> ''))
"""


def ask(database, query):
    env = {**os.environ, "PGDATABASE": database, "PGOPTIONS": "-c search_path=pg_catalog"}
    ended = subprocess.run(["psql", "-qAtXwc", query], env=env, capture_output=True, text=True)
    if ended.returncode != 0:
        sys.exit(f"Database '{database}' does not answer, so the next plan asks again.")
    return json.loads(ended.stdout)


def check_libraries(where, names):
    lacking = sorted({os.path.basename(name).removesuffix(".so") for name in names or []} - LIBRARIES)
    if lacking:
        sys.exit(f"{where} uses {', '.join(lacking)}, which Covey's own image lacks. It moves when you remove that.")


def main():
    server = ask("postgres", OF_SERVER)
    if str(server["version"]) not in VERSIONS:
        sys.exit(f"Covey's own image has no PostgreSQL {server['version']}. Upgrade the data by upgradeTo first.")
    check_libraries("PostgreSQL", server["libraries"])
    for database in server["databases"]:
        found = ask(database, OF_DATABASE)
        check_libraries(f"Database '{database}'", found["libraries"])
        if not found["collations"]:
            continue
        why = f"Database '{database}' sorts by {', '.join(found['collations'])}, whose order may differ in Covey's own image."
        if server["version"] < 15:
            sys.exit(f"{why} PostgreSQL 14 would not notice that, so upgrade the data by upgradeTo first.")
        if not REINDEXES:
            sys.exit(f"{why} To move all the same, set reindex: true. Writes then pause while its indexes are rebuilt.")


if "COVEY_POSTGRES" not in os.environ:
    main()
