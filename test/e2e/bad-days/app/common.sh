#!/bin/sh
# The test writes this file, which sets CODE, SCHEMA, FLAW and MIGRATION_SECONDS.
# shellcheck disable=SC1091
. /app/release

sql() {
  PGCONNECT_TIMEOUT=5 /usr/local/bin/psql -qAt -v ON_ERROR_STOP=1 "$DATABASE_URL" "$@"
}

# Like most applications, the shop waits for its database when it starts.
await_schema() {
  until sql -c 'select coalesce(max(version), 0) from migrations'; do sleep 1; done
}
