# shellcheck shell=sh
# Connects to the primary as the superuser.

# The dot keeps line breaks at the password's end.
PGPASSWORD=$(cat /run/secrets/postgres-password && echo .)
export PGPASSWORD="${PGPASSWORD%.}"

# These options override what the owner may have set for its database, and keep the hash of its
# password out of PostgreSQL's log. A commit need not wait for a replica, as keep.sh would
# repeat it after a failover.
export PGCLIENTENCODING=UTF8 PGOPTIONS="-c search_path=pg_catalog -c role=none \
  -c default_transaction_read_only=off -c statement_timeout=0 -c synchronous_commit=local \
  -c client_min_messages=warning -c password_encryption=scram-sha-256 -c log_statement=none \
  -c log_min_error_statement=panic -c log_min_duration_statement=-1 \
  -c pg_stat_statements.track_utility=off"
primary="dbname=postgres target_session_attrs=read-write application_name=covey connect_timeout=3
  tcp_user_timeout=10000 keepalives_idle=5 keepalives_interval=2"

# Runs the file of SQL $1. Further arguments are options of psql.
run_on_primary() {
  psql --no-psqlrc --no-password --quiet --file "$@" \
    --set name="$DATABASE" --set extensions="$EXTENSIONS" --set locale="${DATABASE_LOCALE-}" \
    --set members="$MEMBERS_SERVICE" "$primary"
}
