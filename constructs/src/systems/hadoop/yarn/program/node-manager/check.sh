#!/bin/bash
# Runs the check that its argument names.
# shellcheck source-path=SCRIPTDIR source=../api.sh
. /program/api.sh

# After a failover a NodeManager registers again by itself, so it must only have been listed once.
is_healthy() {
  local id
  id=$(ask_node info | jq --raw-output .nodeInfo.id) || return
  [[ -e /tmp/was-listed ]] || { ask_cluster "nodes/$id" | grep -E '"state":"(RUNNING|UNHEALTHY)"' && touch /tmp/was-listed; }
}

# A restart frees no disk, so this is a problem for a person.
takes_containers() {
  local report
  report=$(ask_node info | jq --raw-output '.nodeInfo | select(.nodeHealthy | not) | .healthReport') || return 0
  [[ -n $report ]] || return 0
  echo "the NodeManager on node '$COVEY_NODE' takes no containers: ${report:0:200}; free or mend the disk of Docker there"
  return 1
}

"$1"
