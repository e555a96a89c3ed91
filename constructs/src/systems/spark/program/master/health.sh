#!/bin/bash
# A new master counts once some master leads, so an update does not go on during a failover, and a
# deploy fails if ZooKeeper refuses the masters. Later failovers leave it healthy.
# shellcheck source-path=SCRIPTDIR source=../common.sh
. /program/common.sh

page "$HOST:$SPARK_WEB_PORT/json/status" || exit 1
[[ -e "$folder/was-led" ]] || { getent hosts "$SPARK_LEADER" && touch "$folder/was-led"; }
