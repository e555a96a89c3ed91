#!/bin/bash
# Runs the check that its argument names.
# shellcheck source-path=SCRIPTDIR source=../api.sh
. /program/api.sh

is_active() { [[ $(own_role) == 200 ]]; }

# A new member counts once some member is active and has its history server. So an update does not go
# on during a failover, and a deploy fails if ZooKeeper or HDFS refuses. Later failovers leave it healthy.
is_healthy() {
  [[ $(own_role) =~ 200|405 ]] && { [[ -e /tmp/has-served ]] || { ask_history info && touch /tmp/has-served; }; }
}

has_history() {
  if ! is_active || ask_history info >/dev/null; then return; fi
  echo "the history server does not answer, so jobs may not learn their results; 'covey logs $COVEY_SERVICE' shows why"
  return 1
}

# Applications may queue behind tasks for as long as those take. Without any task they wait for ever.
can_schedule() {
  is_active || return 0
  local cause
  cause=$({ ask_cluster metrics && ask_cluster 'apps?states=ACCEPTED,RUNNING&deSelects=resourceRequests'; } |
    jq --raw-output --slurp '.[0].clusterMetrics as $cluster | (.[1].apps.app // []) as $apps
      | select($cluster.containersPending > 0 and ($apps | length > 0 and all(.runningContainers <= 1)))
      | "applications wait for containers, but no task runs that could make room: \($apps | map(.id) | sort | .[:3] | join(", ")); " +
        "\($cluster.activeNodes) healthy NodeManagers have \($cluster.availableMB) of \($cluster.totalMB) MiB free, " +
        "and application masters may take half of all; add or mend NodeManagers, or ask for less memory"') || return 0
  echo "$cause"
  [[ -z $cause ]]
}

"$1"
