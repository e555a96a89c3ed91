-- Brings the database `name` and its owner to their declared state, and then waits until the
-- connection breaks. Each step can be repeated, and none drops anything.
\set ON_ERROR_STOP on
\set SHOW_CONTEXT never

-- All databases share the rights on `postgres`, so their programs take turns.
\set take_turn 'select pg_advisory_lock(hashtext(''covey: declare a database''))'
:take_turn;

set covey.name = :'name';
set covey.extensions = :'extensions';
set covey.locale = :'locale';
set covey.members = :'members';
do $$
declare
  wanted name := current_setting('covey.name');
  missing text;
  stranger name;
  declared text := current_setting('covey.locale');
  present text;
begin
  select string_agg(quote_literal(one), ', ') into missing
  from unnest(string_to_array(current_setting('covey.extensions'), ',')) one
  where one not in (select name from pg_available_extensions);
  if missing is not null then
    raise 'database ''%'': the image has no extension %. Choose another image, or some of these: %',
      wanted, missing, (select string_agg(name, ', ' order by name) from pg_available_extensions);
  end if;
  if exists (select from pg_roles where rolname = wanted and rolsuper) then
    raise 'database ''%'': its owner must be no superuser, but the role of that name is one. Choose another name, or run: ALTER ROLE % NOSUPERUSER',
      wanted, quote_ident(wanted);
  end if;
  select rolname into stranger from pg_database join pg_roles on pg_roles.oid = datdba
  where datname = wanted and rolname <> wanted and not rolsuper;
  if found then
    raise 'database ''%'' exists and belongs to the role ''%'', but its owner must have its name. Choose another name, or run: ALTER ROLE % RENAME TO %',
      wanted, stranger, quote_ident(stranger), quote_ident(wanted);
  end if;
  -- The C library takes en_US.UTF-8 and en_US.utf8 for one locale.
  select one into present from pg_database, unnest(array[datcollate, datctype]::text[]) one
  where datname = wanted and declared <> ''
    and lower(replace(one, '-', '')) <> lower(replace(declared, '-', ''));
  if found then
    raise 'database ''%'' has the locale ''%'', and PostgreSQL cannot change it to ''%''. Remove ''locale'', or give it to a database with a new name, deploy, and copy the data: covey exec % pg_dump % | covey exec -i %-database-NEW sh /program/load.sh',
      wanted, present, declared, current_setting('covey.members'), wanted, current_setting('covey.members');
  end if;
end $$;

-- Every role may use `postgres` and `template1` by default. The present roles keep that right,
-- because Patroni's need it, and others may.
select format('grant connect, temporary on database %I to %I', datname, rolname)
from pg_database, pg_roles
where datname in ('postgres', 'template1') and has_database_privilege('public', datname, 'connect')
  and not rolsuper and rolname !~ '^(pg_|covey:)' \gexec

select format('create role %I', :'name')
where not exists (select from pg_roles where rolname = :'name') \gexec

select format('revoke all on database %I from public, %I', datname, :'name')
from pg_database where datname in ('postgres', 'template1') \gexec

-- A session in `template1` would make a copy of it fail.
select format('create database %I template template0', :'name')
  || case :'locale' when '' then '' else format(' locale %L', :'locale') end
where not exists (select from pg_database where datname = :'name') \gexec

-- A client on a dead server would keep its locks for the kernel's two hours. With these, it loses them
-- after 90 s. A value from `parameters`, or one that a person has set, stays.
select format('alter database %I set %I = %s', :'name', setting, value)
from (values ('tcp_keepalives_idle', 30), ('tcp_keepalives_interval', 10), ('tcp_keepalives_count', 6))
  wanted (setting, value)
where setting not in (select lower(name) from pg_file_settings where name is not null)
  and setting not in (
    select split_part(unnest(setconfig), '=', 1)
    from pg_db_role_setting join pg_database on pg_database.oid = setdatabase
    where datname = :'name' and setrole = 0
  ) \gexec

select pg_get_userbyid(datdba) <> :'name' or has_database_privilege('public', oid, 'connect') as is_new
from pg_database where datname = :'name' \gset

\connect :"name"
\if :is_new
  \echo 'covey: giving the database' :'name' 'to its owner'
  \include_relative take-over.sql
  begin;
  -- A role that has rights on something here, such as a reader of reports, can still connect.
  select distinct format('grant connect, temporary on database %I to %s', :'name', refobjid::regrole)
  from pg_shdepend join pg_database on pg_database.oid = dbid
  where datname = :'name' and refclassid = 'pg_authid'::regclass \gexec
  alter database :"name" owner to :"name";
  revoke all on database :"name" from public;
  commit;
\endif

-- The owner may have dropped this schema. It returns only for an extension that is missing.
select format('create schema if not exists public authorization %I', :'name')
where not string_to_array(:'extensions', ',') <@ array(select extname::text from pg_extension) \gexec

-- With `cascade`, an extension that needs a schema of its own gets that one.
\include_relative prefer-owner.sql
select format('call pg_temp.prefer_owner(%L)', format('create extension if not exists %I schema public cascade', one))
from unnest(string_to_array(:'extensions', ',')) one \gexec

\connect postgres
:take_turn;
\set accept_passwords `python3 -B /program/passwords.py accept "$DATABASE"`
:accept_passwords
\password :"name"
alter role :"name" login;
select pg_advisory_unlock_all();

\! touch /dev/shm/ready
\echo 'covey: the database' :'name' 'is ready'
select \watch 2
