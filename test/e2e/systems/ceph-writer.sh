#!/bin/sh
# Appends numbered lines to the file $1, and reports each to the test at $2 once it is synced.
# It goes on after an error, as a careless program would.
exec 3>>"$1"
number=0
while :; do
  number=$((number + 1))
  echo "$COVEY_TASK_ID $number" >&3 && busybox sync "$1" && busybox tail -c 1 /data/* >/dev/null &&
    busybox wget -q -O /dev/null "$2/$COVEY_SERVICE/$COVEY_NODE/$COVEY_TASK_ID/$number"
  busybox sleep 0.4
done
