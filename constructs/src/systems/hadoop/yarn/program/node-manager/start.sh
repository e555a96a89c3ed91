#!/bin/bash
# YARN's containers are the NodeManager's children and end with it. So on TERM it first takes no new
# ones, and serves its applications to their end: they also need the outputs of its finished maps.
# shellcheck source-path=SCRIPTDIR source=../../../program/hadoop.sh
. /program/hadoop.sh
# shellcheck source-path=SCRIPTDIR source=../api.sh
. /program/api.sh

# The first four ports are the NodeManager's own.
export YARN_MASTER_PORTS=${PORTS#*,*,*,*,}

# The ResourceManager asks the node's DataNode for the rack only once, and after a reboot that starts too.
rack_script=$HADOOP_CONF_DIR/rack.sh
while [[ -x $rack_script && $("$rack_script" "$HOST") == /default-rack ]] && ((SECONDS < 30)); do sleep 1; done

exec_daemon yarn nodemanager &
server=$!

# YARN's own decommissioning goes by host, so it would also shut out this NodeManager's successor.
# The last NodeManager stays open: YARN fails applications whose containers are larger than every node.
close() {
  local id
  id=$(ask_node info | jq --raw-output .nodeInfo.id) || return
  ask_cluster 'nodes?states=RUNNING' | jq --exit-status --arg id "$id" \
    '[.nodes.node[] | select(.totalResource.memory > 0) | .id == $id] | any and any(not)' >/dev/null || return
  ask_cluster "nodes/$id/resource" --data '{"resource":{"memory":0,"vCores":0},"overCommitTimeout":-1}' >/dev/null
}

decommission() {
  say "taking no new containers, and serving the present applications for up to $YARN_DECOMMISSION_MS ms"
  SECONDS=0
  while ((SECONDS * 1000 < YARN_DECOMMISSION_MS)); do
    # A failover may open the node again.
    close
    sleep 2
    ask_node apps | jq --exit-status '.apps.app // [] | any(.state != "FINISHED")' >/dev/null || break
  done
  kill "$server"
  wait "$server"
}
trap decommission TERM
wait "$server"
