#!/bin/sh
# Calls `web` through its link, and tells the witness which task answered each call.
while :; do
  answers=
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    answer=$(busybox timeout 2 wget -q -O - http://web/ 2>/dev/null) || answer=failed
    answers="$answers&answer=${answer##* }"
    [ "$answer" != failed ] || break
  done
  busybox timeout 2 wget -q -O /dev/null "$WITNESS/called?task=$COVEY_TASK_ID$answers"
  sleep 1.5
done
