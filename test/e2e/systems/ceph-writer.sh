#!/bin/sh
# Appends numbered lines to the file $1, and reports each to the test at $2 once it is synced.
# It goes on after an error, as a careless program would.
exec 3>>"$1"
number=0
while :; do
  number=$((number + 1))
  # Only the descriptor that wrote is sure to hear of a failed write, so dd does both.
  echo "$COVEY_TASK_ID $number" | busybox dd conv=fsync status=none >&3 &&
    busybox tail -c 1 /data/* >/dev/null &&
    busybox wget -q -O /dev/null "$2/$COVEY_SERVICE/$COVEY_NODE/$COVEY_TASK_ID/$number"
  busybox sleep 0.4
done
