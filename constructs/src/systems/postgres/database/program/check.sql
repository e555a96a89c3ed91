-- Prints how the database `name` differs from its declaration, or nothing.
\set ON_ERROR_STOP on

select count(*) = 0 as is_missing, count(*) filter (where pg_get_userbyid(datdba) <> :'name') > 0 as is_foreign
from pg_database where datname = :'name' \gset

\if :is_missing
  \echo 'was dropped or renamed'
\elif :is_foreign
  \echo 'has another owner'
\else
  \connect :"name"
  select 'lacks the extension ' || string_agg(quote_literal(one), ', ')
  from unnest(string_to_array(:'extensions', ',')) one
  where one not in (select extname from pg_extension);
\endif
