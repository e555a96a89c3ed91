#!/bin/bash
# A worker that has missed a failover would ask the old leader for ten minutes and more. So a
# worker is healthy if the leader lists it. While no leader answers, it must only have been healthy.
# shellcheck source-path=SCRIPTDIR source=common.sh
. /program/common.sh

executors_listen() {
  local port open=0
  for port in "${!PORT_EXECUTOR_@}"; do
    (: <"/dev/tcp/$HOST/${!port}") 2>/dev/null && open=$((open + 1))
  done
  ((open > 0 && open >= $(pgrep --count --full org.apache.spark.executor.)))
}

# Succeeds if the first call with the name $1 was at least $2 seconds ago.
has_lasted() {
  [[ -s $folder/$1 ]] || date +%s >"$folder/$1"
  (($(date +%s) - $(<"$folder/$1") >= $2))
}

# An executor that is stopped drops its data at once if no other executor runs. So a new worker
# counts some seconds after its executors listen, when they have loaded the application. It waits for
# a minute at most, because an application may be broken. The number of checks is no measure of
# time: a young task is checked ten times a second.
executors_have_started() {
  has_lasted executors-awaited 60 || { executors_listen && has_lasted executors-listened 5; }
}

if workers=$(page "$SPARK_LEADER:$SPARK_WEB_PORT/json/workers"); then
  # shellcheck disable=SC2001 # Bash's own replacement is slow for a long list.
  own=$(sed 's/"id":/\n/g' <<<"$workers" | grep -F "\"host\":\"$HOST\",\"port\":$PORT_RPC," |
    grep '"state":"ALIVE"') || exit 1
  if [[ ! -e $folder/was-healthy && $own != *'"coresused":0,'* ]] && ! executors_have_started; then
    echo "the worker's executors are starting"
    exit 1
  fi
  touch "$folder/was-healthy"
else
  [[ -e $folder/was-healthy ]]
fi
