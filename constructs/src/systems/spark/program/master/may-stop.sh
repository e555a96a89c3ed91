#!/bin/bash
# Fails while a new leader waits for the workers and applications of the former one. It succeeds if
# no master leads, because the update may be the repair.
# shellcheck source-path=SCRIPTDIR source=../common.sh
. /program/common.sh

for master in $({ echo "$HOST"; addresses "$SPARK_MASTERS.service.consul"; } | sort -u); do
  # The states are RECOVERING and COMPLETING_RECOVERY.
  if [[ $(page "$master:$SPARK_WEB_PORT/json/status") == *RECOVER* ]]; then
    echo "the master at $master still recovers the workers and applications of the former leader"
    exit 1
  fi
done
