#!/bin/bash
# Runs the history server while this ResourceManager is active. Two of them would take each other's
# files in HDFS, and this way it moves in a failover.
# shellcheck source-path=SCRIPTDIR source=../api.sh
. /program/api.sh
# shellcheck source-path=SCRIPTDIR source=../../../program/hadoop.sh
. /program/hadoop.sh
HEAP_MIB=$HISTORY_HEAP_MIB

# The server would make this folder as private as its own, and jobs could not reach theirs in it.
hdfs dfs -mkdir -p "$YARN_FOLDER" || exit

while :; do
  until [[ $(own_role) == 200 ]]; do sleep 2; done
  exec_daemon mapred historyserver &
  server=$!
  until [[ $(own_role) == 405 ]]; do
    kill -0 "$server" 2>/dev/null || exit 1
    sleep 3
  done
  kill "$server"
  wait "$server"
done
