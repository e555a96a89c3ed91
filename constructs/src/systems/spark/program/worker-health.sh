#!/bin/bash
# A worker that has missed a failover would ask the old leader for ten minutes and more. So a
# worker is healthy if the leader lists it. While no leader answers, it must only have been listed.
# shellcheck source-path=SCRIPTDIR source=common.sh
. /program/common.sh

if workers=$(page "$SPARK_LEADER:$SPARK_WEB_PORT/json/workers"); then
  # shellcheck disable=SC2001 # Bash's own replacement is slow for a long list.
  sed 's/"id":/\n/g' <<<"$workers" | grep -F "\"host\":\"$HOST\",\"port\":$PORT_RPC," |
    grep '"state":"ALIVE"' && touch "$folder/was-listed"
else
  [[ -e "$folder/was-listed" ]]
fi
