#!/bin/sh
# Loads the dump on the standard input into the empty database DATABASE. It runs as the owner, so that
# a dump reaches no other database.
set -u

# shellcheck source-path=SCRIPTDIR source=connect.sh
. /program/connect.sh

as_owner() { connect 0 "$DATABASE" password --database="$DATABASE" "$@"; }

tables=$(as_owner --execute "SHOW TABLES" </dev/null) || exit
if [ -n "$tables" ]; then
  cat >&2 <<END
covey: database '$DATABASE' has tables, and MariaDB could not bring them back after a load that fails. Nothing was changed. If you do not need them, run this and load again:
  covey exec $MEMBERS_SERVICE mariadb --execute 'CREATE OR REPLACE DATABASE \`$DATABASE\`'
END
  exit 1
fi

# A pipe hides the failure of its first command, so that one leaves a mark.
whole=$(mktemp --dry-run --tmpdir=/dev/shm)
trap 'rm -f "$whole"' EXIT
if { perl /program/portable.pl && : >"$whole"; } |
  as_owner --binary-mode --sandbox --local-infile=0 --comments --max-allowed-packet=1G >/dev/null &&
  [ -e "$whole" ]; then
  echo "covey: the dump is loaded, and belongs to '$DATABASE'"
elif as_owner --execute "CREATE OR REPLACE DATABASE \`$DATABASE\`" </dev/null; then
  echo "covey: the load has failed, and has left no part of the dump in '$DATABASE'" >&2
  exit 1
else
  echo "covey: the load has failed, and a part of the dump may be left in '$DATABASE'" >&2
  exit 1
fi
