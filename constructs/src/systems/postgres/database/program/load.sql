-- Runs the output of portable.py in the database `name`, and gives the result to the owner: all or nothing.
\set ON_ERROR_STOP on
\connect :"name"
\include_relative prefer-owner.sql

begin;
\include -

\if :{?dump_is_whole}
  \include_relative take-over.sql
  -- Nothing would repeat this commit after a failover.
  set synchronous_commit = on;
  commit;
\else
  do $$ begin raise 'the input is no whole dump'; end $$;
\endif
