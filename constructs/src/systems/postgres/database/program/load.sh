#!/bin/sh
# Loads the dump on the standard input into the database DATABASE, in one transaction.
set -u

# shellcheck source-path=SCRIPTDIR source=primary.sh
. /program/primary.sh
# A server that waits for a lock takes no data for as long.
primary="$primary tcp_user_timeout=0"

as_sql() {
  # dd reads no further than it must. The dot keeps a line break at the end.
  start=$(dd bs=1 count=5 2>/dev/null | tr -d '\0' && echo .)
  start=${start%.}
  { printf %s "$start" && cat; } | case $start in
    PGDMP) pg_restore --file - ;;
    toc.d) pg_restore --file - --format tar ;;
    *) cat ;;
  esac
}

if as_sql | python3 -B /program/portable.py | run_on_primary /program/load.sql --output /dev/null; then
  echo "covey: the dump is loaded, and belongs to '$DATABASE'"
else
  echo "covey: the load has failed, and has left no part of the dump in '$DATABASE'" >&2
  exit 1
fi
