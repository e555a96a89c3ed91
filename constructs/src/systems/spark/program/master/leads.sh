#!/bin/bash
# shellcheck source-path=SCRIPTDIR source=../common.sh
. /program/common.sh

[[ $(page "$HOST:$SPARK_WEB_PORT/json/status") == *'"ALIVE"'* ]]
