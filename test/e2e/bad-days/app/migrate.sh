#!/bin/sh
# Brings the database to the release's schema, and notes each run that succeeds.
set -e
# shellcheck source-path=SCRIPTDIR source=common.sh
. /app/common.sh
[ -n "$DATABASE_URL" ] || exit 0

until sql -f /app/tables.sql; do sleep 1; done
found=$(await_schema)
if [ "$found" -gt "$SCHEMA" ]; then
  echo "the database has schema $found, which this release does not know" >&2
  exit 1
elif [ "$found" -lt "$SCHEMA" ]; then
  echo "migrating to schema $SCHEMA"
  sleep "$MIGRATION_SECONDS"
  case $FLAW in
  "bad statement") sql -c 'select no_such_function()' ;;
  "needs memory") busybox dd if=/dev/zero of=/dev/null bs=150M count=1 2>/dev/null ;;
  esac
fi
sql -v table="$TABLE" -v column="note_$SCHEMA" -v version="$SCHEMA" -v release="$CODE $SETTING" \
  -f /app/migrate.sql
