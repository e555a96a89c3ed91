#!/bin/sh
# Sets up the database DATABASE, and does so again on each new primary: after a restore, the data may
# lack the database, or have another password. Ends when PostgreSQL refuses a statement.
set -u

# The dot keeps line breaks at the password's end.
PGPASSWORD=$(cat /run/secrets/postgres-password && echo .)
export PGPASSWORD="${PGPASSWORD%.}"
password=$(cat /run/secrets/password && echo .)
password=${password%.}
if [ -z "$password" ] || [ "$(printf %s "$password" | tr -d '\r\n')" != "$password" ]; then
  echo "covey: the password of database '$DATABASE' must be one line that is not empty"
  exit 1
fi

# These options override what the owner may have set for its database, and keep the hash of its
# password out of PostgreSQL's log. A commit need not wait for a replica, as this program would
# repeat it after a failover.
export PGCLIENTENCODING=UTF8 PGOPTIONS="-c search_path=pg_catalog -c role=none \
  -c default_transaction_read_only=off -c statement_timeout=0 -c synchronous_commit=local \
  -c client_min_messages=warning -c password_encryption=scram-sha-256 -c log_statement=none \
  -c log_min_error_statement=panic -c log_min_duration_statement=-1 \
  -c pg_stat_statements.track_utility=off"
primary="dbname=postgres target_session_attrs=read-write application_name=covey connect_timeout=3
  tcp_user_timeout=10000 keepalives_idle=5 keepalives_interval=2"
statement_failed=3

while :; do
  # psql asks twice for the owner's password, and sends only its hash.
  printf '%s\n%s\n' "$password" "$password" |
    psql --no-psqlrc --no-password --quiet --file /program/declare.sql --output /dev/null \
      --set name="$DATABASE" --set extensions="$EXTENSIONS" "$primary"
  [ $? -ne $statement_failed ] || exit 1
  sleep 2
done
