#!/bin/bash
# shellcheck source-path=SCRIPTDIR source=../../../program/hadoop.sh
. /program/hadoop.sh

read -ra members <<<"$YARN_RESOURCE_MANAGERS"
wait_for_names "${members[@]}"
/program/supervise --always bash /program/history-server.sh
exec_daemon yarn resourcemanager
