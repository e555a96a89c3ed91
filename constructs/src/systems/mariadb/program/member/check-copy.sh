#!/bin/sh
# check-copy.sh [COMMAND...]: a drill runs this on a restored copy. It starts MariaDB, which recovers
# as after a crash, and passes if all tables and indexes are sound, or else if the command passes.
set -eu

# shellcheck source-path=SCRIPTDIR source=server.sh
. /program/server.sh

# mariadb-check exits with 0 for a damaged table, and names that table even if it is to be silent.
check_tables() {
  said=$(mariadb-check --all-databases --silent) || return
  if echo "$said" | grep -Eqi '^error *:'; then
    printf '%s\ncovey: the backup has damaged tables\n' "$said" >&2
    return 1
  fi
  mariadb --table --execute "SELECT table_schema AS checked, COUNT(*) AS tables FROM information_schema.tables GROUP BY 1"
}

refuse_unless_copy
[ $# -gt 0 ] || set -- check_tables
with_lone_server "$@"
