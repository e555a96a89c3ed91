#!/bin/sh
# scrub-copy.sh [COMMAND...]: a refresh runs this on a restored copy, and the command while the server is up.
# The databases then move into newly founded data. The original's users stay behind, and so do the former
# values of changed rows, which remain in logs, free pages and statistics.
set -eu

# shellcheck source-path=SCRIPTDIR source=server.sh
. /program/server.sh

dump=$scratch/dump
# A dump doubles the size of a blob.
options="$options --max-allowed-packet=1G"

scrub_and_dump() {
  if [ $# -gt 0 ] && ! "$@"; then
    echo "covey: the scrub has failed, for the reason above: correct refreshFrom.scrub" >&2
    return 1
  fi
  dump_databases || fail_to_move
}

dump_databases() {
  mariadb --skip-column-names </program/drop-broken-views.sql &&
    mariadb --skip-column-names --raw </program/stand-ins.sql >"$dump" &&
    mariadb-dump --all-databases --ignore-database=mysql --ignore-database=sys --ignore-database=covey \
      --routines --events --hex-blob --max-allowed-packet=1G >>"$dump" &&
    echo "DELETE FROM mysql.global_priv WHERE JSON_EXISTS(priv, '\$.stand_in');" >>"$dump"
}

# By default, an error prints its statement with the values of rows.
load_dump() { mariadb --binary-mode --max-allowed-packet=1G --skip-print-query-on-error <"$dump" || fail_to_move; }

fail_to_move() {
  echo "covey: the databases cannot move into new files, for the reason above. If it names a table or routine, let refreshFrom.scrub drop or mend that. If the disk is full, raise size" >&2
  return 1
}

refuse_unless_copy
with_lone_server scrub_and_dump "$@"
# The volume may also have binary logs and dumps, with rows that no scrub reaches.
find /data "$scratch" -mindepth 1 -maxdepth 1 ! -path "$scratch" ! -path "$dump" -exec rm -rf {} +
found_data
with_lone_server load_dump
empty_scratch
echo "covey: the copy has only the databases, without the original's users"
