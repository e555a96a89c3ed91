#!/bin/sh
# Behaves like the official image's entrypoint: it makes a database in an empty folder, and refuses
# to do so without a password. Until then, the server listens only on its socket.
set -eu

case ${1-} in -*) set -- postgres "$@" ;; esac
[ "${1-}" = postgres ] || exec "$@"

if [ "$(id -u)" = 0 ]; then
  mkdir -p "$PGDATA"
  chmod 700 "$PGDATA"
  find "$PGDATA" ! -user postgres -exec chown postgres {} +
  exec setpriv --reuid postgres --regid postgres --init-groups "$0" "$@"
fi

if [ ! -s "$PGDATA/PG_VERSION" ]; then
  if [ -z "${POSTGRES_PASSWORD-}" ]; then
    echo "Error: Database is uninitialized and superuser password is not specified." >&2
    exit 1
  fi
  export PGUSER="${POSTGRES_USER:-postgres}"
  printenv POSTGRES_PASSWORD | initdb --username "$PGUSER" --pwfile /dev/stdin
  echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
  pg_ctl --options "-c listen_addresses=''" --wait start
  database=${POSTGRES_DB:-$PGUSER}
  [ "$database" = postgres ] || createdb "$database"
  for file in /docker-entrypoint-initdb.d/*.sql; do
    [ ! -e "$file" ] || psql --set ON_ERROR_STOP=1 --dbname "$database" --file "$file"
  done
  pg_ctl --mode fast --wait stop
  unset PGUSER
fi

exec "$@"
