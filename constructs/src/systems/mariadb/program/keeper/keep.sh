#!/bin/sh
# Sets up the database DATABASE, and does so again after each start of MariaDB: after a restore or a
# takeover, the data may lack the database, or have another password.
set -u

# shellcheck source-path=SCRIPTDIR source=connect.sh
. /program/connect.sh
# shellcheck source-path=SCRIPTDIR source=../logins.sh
. /program/logins.sh

login=$(logins) || exit

# Repeats a command until it passes. The log gets each new error once.
patiently() {
  last=
  until { said=$("$@" 2>&1 >&3); } 3>&1; do
    [ "$said" = "$last" ] || echo "covey: database '$DATABASE' waits for MariaDB: $said" >&2
    last=$said
    sleep 2
  done
}

declare_database() {
  { echo "SET @since = $since, @login = \"$login\";" && cat /program/declare.sql; } | as_root
}

# The server's clock orders the keepers, because their own clocks may differ.
since=$(patiently as_root --execute "SELECT UNIX_TIMESTAMP(NOW(6))")
while :; do
  patiently declare_database
  : >/dev/shm/ready
  # A server that stops ends this wait.
  as_root --execute "DO SLEEP(20)" 2>/dev/null
done
