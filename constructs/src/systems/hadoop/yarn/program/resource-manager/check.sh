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

# Reports the NodeManagers that the containers need. COVEY_LOAD_PATH is /CORES/MIB of one. Sums do not
# show that a container fits nowhere, so one more is asked for while any waits.
load() {
  local cores mib
  IFS=/ read -r _ cores mib <<<"$COVEY_LOAD_PATH"
  { ask_cluster metrics && ask_cluster 'nodes?states=RUNNING'; } |
    jq --compact-output --exit-status --slurp --argjson cores "$cores" --argjson mib "$mib" '
      select(length == 2) | .[0].clusterMetrics as $all
      | (.[1].nodes.node // [] | map(select(.totalResource.memory > 0))) as $open
      | {load: ([($all.allocatedMB + $all.pendingMB) / $mib, ($all.allocatedVirtualCores + $all.pendingVirtualCores) / $cores,
          ($open | map(select(.numContainers > 0 or $all.containersPending > 0)) | length) + ([$all.containersPending, 1] | min)] | max),
        idle: ($open | map(select(.numContainers == 0).nodeHTTPAddress) | .[:16])}' ||
    { echo "no ResourceManager is active"; return 1; }
}

"$1"
