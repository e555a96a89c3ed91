#!/bin/bash
# Starts a DataNode.
# shellcheck source-path=SCRIPTDIR source=datanode.sh
. /program/datanode.sh

# A DataNode takes the whole file system for its own, and a directory shares that with the node.
bytes_of_others() {
  local used free others
  read -r used free < <(df --block-size=1 --output=used,avail /data | tail -n 1)
  others=$((used + free - COVEY_MEMBER_MIB * 1024 * 1024))
  echo $((others > 0 ? others : 0))
}

# A writer never returns to a DataNode that failed in its present block, so an update of all DataNodes
# would leave it none. It does return to one that announced its restart.
stop() {
  if is_written_to; then
    timeout 20 hdfs dfsadmin -shutdownDatanode "$HOST:$DATANODE_ADMIN_PORT" upgrade &&
      timeout 10 tail --pid="$datanode" --follow /dev/null
  fi
  kill "$datanode" 2>/dev/null
  wait "$datanode"
  exit 0
}

trap exit TERM
# shellcheck disable=SC2086 # It is a list of names.
wait_for_names $NAMENODES
/program/supervise bash /program/stay.sh
rack=${RACK:-default-rack}
exec_daemon hdfs datanode "-Dcovey.rack=${rack//[^A-Za-z0-9._-]/_}" \
  "-Ddfs.datanode.du.reserved=$(bytes_of_others)" &
datanode=$!
trap stop TERM
wait "$datanode"
