#!/bin/sh
# Runs ceph-writer.sh, and saves a file after TERM, as a program with state in memory does.
trap 'echo saved | busybox dd "of=/data/.saved-$COVEY_TASK_ID" conv=fsync status=none; exit' TERM
sh /writer.sh "$@" &
wait
