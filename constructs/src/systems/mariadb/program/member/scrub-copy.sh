#!/bin/sh
# scrub-copy.sh [COMMAND...]: a refresh runs this on a restored copy, and the command while the server is up.
# The databases then move into newly founded data. The original's users stay behind, and so do the former
# values of changed rows, which remain in logs, free pages and statistics.
set -eu

# shellcheck source-path=SCRIPTDIR source=server.sh
. /program/server.sh

dump=$scratch/dump

scrub_and_dump() {
  if [ $# -gt 0 ] && ! "$@"; then
    echo "covey: the scrub has failed, for the reason above: correct refreshFrom.scrub" >&2
    return 1
  fi
  mariadb-dump --all-databases --ignore-database=mysql --ignore-database=sys --ignore-database=covey \
    --routines --events --hex-blob --max-allowed-packet=1G --result-file="$dump"
}

load_dump() { mariadb --binary-mode --max-allowed-packet=1G <"$dump"; }

refuse_unless_copy
with_lone_server scrub_and_dump "$@"
# The volume may also have binary logs and dumps, with rows that no scrub reaches.
find /data "$scratch" -mindepth 1 -maxdepth 1 ! -path "$scratch" ! -path "$dump" -exec rm -rf {} +
found_data
with_lone_server load_dump
empty_scratch
echo "covey: the copy has only the databases, without the original's users"
