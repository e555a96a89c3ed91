#!/bin/sh
# Runs `web` or `worker`. Both tell their release by HTTP. Staging has no database.
# shellcheck source-path=SCRIPTDIR source=common.sh
. /app/common.sh

case $FLAW in
"$1 crashes")
  echo "$1 cannot read its settings" >&2
  exit 1
  ;;
"$1 hangs") exec sleep 86400 ;;
esac

if [ -n "$DATABASE_URL" ]; then
  found=$(await_schema)
  [ "$found" -ge "$SCHEMA" ] ||
    sql -c "insert into early_starts values ('$1 $CODE needs schema $SCHEMA, and started on $found')"
fi

if [ "$1" = worker ]; then
  while sleep 5; do
    sql -c "update orders set note_$SCHEMA = 'shipped' where note_$SCHEMA = 'new'"
  done &
fi
exec httpd -f -p 80 -h /app
