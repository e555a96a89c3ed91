#!/bin/sh
# One start of a job's container. It succeeds only after the witness has heard of it.
# The mark tells a second start of the same container from a repeated request.
read -r mark </proc/sys/kernel/random/uuid
url="$WITNESS/started?job=$COVEY_JOB&time=$COVEY_RUN_TIME&task=$COVEY_TASK_ID&mark=$mark"
until busybox timeout 2 wget -q -O /dev/null "$url"; do sleep 1; done
# Lasts long enough for faults to meet it.
sleep 3
