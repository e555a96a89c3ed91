-- Gives the role `name` what superusers have created in the present database.
--
-- REASSIGN OWNED refuses the objects of `postgres`, so each object gets a statement. Outside a
-- transaction each commits by itself, and an app that still runs as a superuser notices only short locks.

-- The app's queries wait behind a statement that waits for a lock.
set lock_timeout = '2s';

with owned (catalog, id, owner) as (
  select tableoid, oid, relowner from pg_class where relkind in ('r', 'p', 'v', 'm', 'S', 'f')
  union all select tableoid, oid, nspowner from pg_namespace
  union all select tableoid, oid, typowner from pg_type
  union all select tableoid, oid, collowner from pg_collation
  union all select tableoid, oid, oprowner from pg_operator
  union all select tableoid, oid, stxowner from pg_statistic_ext
  union all select tableoid, oid, cfgowner from pg_ts_config
  union all select tableoid, oid, dictowner from pg_ts_dict
  union all select 'pg_largeobject'::regclass, oid, lomowner from pg_largeobject_metadata
  -- The owner of any other function could get a superuser's rights through it.
  union all select tableoid, oid, proowner from pg_proc
  where prorettype <> 'event_trigger'::regtype
    and (prokind = 'a' or prolang in (select oid from pg_language where lanpltrusted))
), parts (catalog, id) as (
  -- These belong to an extension, or follow another object, as an array follows its type.
  select classid, objid from pg_depend where deptype in ('e', 'i') and objsubid = 0
)
select format('alter %s %s owner to %I', replace(type, 'statistics object', 'statistics'), identity, :'name')
from owned,
  pg_identify_object(catalog, id, 0),
  coalesce(schema, case type when 'schema' then identity end, '') as home
where owner in (select oid from pg_roles where rolsuper)
  and not exists (select from parts where (parts.catalog, parts.id) = (owned.catalog, owned.id))
  and home !~ '^(pg_|information_schema$)'
  and home not in (select id::regnamespace::text from parts where catalog = 'pg_namespace'::regclass)
-- The sequence of a serial column can only follow its table.
order by type = 'sequence' \gexec

reset lock_timeout;
