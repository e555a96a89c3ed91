#!/bin/bash
# Runs the side process $1 of a NameNode.
# shellcheck source-path=SCRIPTDIR source=namenode.sh
. /program/namenode.sh

# The controller ends with 3 if ZooKeeper lacks its node, as a new ensemble does.
control_failover() {
  until of_namenode "$HOST" NameNodeStatus State >/dev/null; do sleep 1; done
  HADOOP_LOGLEVEL=INFO hdfs zkfc
  [ $? != 3 ] || hdfs zkfc -formatZK -nonInteractive
}

# Merges the small form's log into a new image, as the standby does in the other form. A copy in
# /data/checkpoint may be of other data after a restore, so each run begins without it.
checkpoint() {
  rm -rf /data/checkpoint
  HADOOP_HEAPSIZE_MAX=${HEAP_MIB%.*}m hdfs secondarynamenode -checkpoint force && rm -rf /data/checkpoint
}

# A start reads the whole log since the last checkpoint.
keep_checkpoints() {
  local changes
  while sleep 600; do
    changes=$(of_namenode "$HOST" FSNamesystem TransactionsSinceLastCheckpoint) || continue
    [ "$changes" -lt 100000 ] || checkpoint
  done
}

# Each user may make folders in /, /tmp and /user, and remove only its own.
make_folders() {
  local active path
  [ -e /data/needs-folders ] || return 0
  until active=$(active_namenode) && is_out_of_safe_mode "$active"; do sleep 1; done
  for path in "$leaving" /tmp /user/app "/user/$(id -un)"; do
    webhdfs "$active" PUT "$path?op=MKDIRS" >/dev/null || return
  done
  for path in / /tmp /user; do
    webhdfs "$active" PUT "$path?op=SETPERMISSION&permission=1777" || return
  done
  webhdfs "$active" PUT "/user/app?op=SETOWNER&owner=app" && rm /data/needs-folders
}

# Keeps this NameNode's list of DataNodes to decommission equal to the one in HDFS.
follow_leaving() {
  local active page wanted applied
  applied=$(cat /data/leaving)
  [ ! -e /tmp/refreshing ] || applied=unknown
  while sleep 5; do
    active=$(active_namenode) || continue
    page=$(webhdfs "$active" GET "$leaving?op=LISTSTATUS") || continue
    wanted=$(jq -r '.FileStatuses.FileStatus[].pathSuffix' <<<"$page") || continue
    [ "$wanted" != "$applied" ] || continue
    touch /tmp/refreshing
    echo "$wanted" >/data/leaving.new && mv /data/leaving.new /data/leaving &&
      hdfs dfsadmin -fs "hdfs://$HOST:$NAMENODE_PORT" -refreshNodes && applied=$wanted && rm /tmp/refreshing
  done
}

is_stuck() {
  is_active_at "$HOST" && [ "$(of_namenode "$HOST" FSNamesystem PendingReconstructionBlocks)" = 0 ] &&
    [[ $(of_namenode "$HOST" FSNamesystem LowRedundancyBlocks) == [1-9]* ]] &&
    [[ $(of_namenode "$HOST" FSNamesystem CorruptBlocks) == [1-9]* ]]
}

# A DataNode that drops out of a write keeps an outdated copy, and cannot take a good one. If it reports
# that copy while the file is open, HDFS deletes it only at the next full report, up to six hours later.
ask_for_reports() {
  local address pause=60
  while sleep 10; do
    if is_stuck && sleep 10 && is_stuck; then
      for address in $(of_namenode "$HOST" NameNodeInfo LiveNodes | jq -r '.[].xferaddr'); do
        timeout 60 hdfs dfsadmin -triggerBlockReport "${address%:*}:$DATANODE_ADMIN_PORT"
      done
      # No report mends a block that has no good copy.
      sleep "$pause"
      ((pause > 3600)) || pause=$((pause * 2))
    else
      pause=60
    fi
  done
}

"$1"
