#!/bin/bash
# Runs the check or stop command $1 of a DataNode.
# shellcheck source-path=SCRIPTDIR source=datanode.sh
. /program/datanode.sh

answers() { http "http://$HOST:$DATANODE_WEB_PORT/conf?name=covey.rack" >/dev/null; }

# The NameNode may still list the DataNode that ran here before, so this one must know it too.
has_started() {
  local active
  jmx "$HOST:$DATANODE_WEB_PORT" DataNode,name=DataNodeInfo BPServiceActorInfo |
    grep -q '"NamenodeHaState":"active"' &&
    active=$(active_namenode) && [ "$(state_at "$active")" = "In Service" ] && is_out_of_safe_mode "$active"
}

is_ready() { once_then has_started answers; }

# Succeeds if the NameNode $1 has two copies of each of the $2 blocks that should have more. Only an older
# bean knows that, so its count must agree.
have_two_copies() {
  [ "$(of_namenode "$1" FSNamesystem LowRedundancyBlocks)" = "$2" ] &&
    [ "$(of_namenode "$1" FSNamesystem HighestPriorityLowRedundancyReplicatedBlocks)" = 0 ]
}

# The NameNode counts the copies of a silent DataNode until it takes it for dead, and does not count a
# block as endangered while it is being copied.
may_stop() {
  local active silent lacking copying
  active=$(active_namenode) || refuse "no NameNode is active"
  # Decommissioning itself waits for the copies.
  [ "$COVEY_STOP_REASON" != shrink ] || return 0
  is_out_of_safe_mode "$active" || refuse "HDFS is in safe mode, in which it does not count copies"
  # No wait gives the only DataNode's blocks a second copy.
  [ "$(of_namenode "$active" FSNamesystemState NumLiveDataNodes)" != 1 ] || return 0
  silent=$(of_namenode "$active" NameNodeInfo LiveNodes |
    jq -r '[.[] | select(.lastContact > 9 and .adminState == "In Service") | .xferaddr] | join(", ")') ||
    refuse "the active NameNode does not answer"
  lacking=$(of_namenode "$active" FSNamesystemState LowRedundancyBlocks) || lacking=some
  copying=$(of_namenode "$active" FSNamesystemState PendingReconstructionBlocks) || copying=some
  [ -z "$silent" ] || refuse "the DataNodes $silent are silent, so this one may have the last copy of a block"
  [ "$copying" = 0 ] || refuse "$copying blocks are being copied"
  [ "$lacking" = 0 ] || have_two_copies "$active" "$lacking" ||
    refuse "$lacking blocks have too few copies, and some may have only one"
}

hand_over() {
  local active state
  [ "$COVEY_STOP_REASON" = shrink ] || return 0
  touch /tmp/leaving
  active=$(active_namenode) || refuse "no NameNode is active"
  webhdfs "$active" PUT "$leaving/$HOST?op=MKDIRS" >/dev/null ||
    refuse "HDFS takes no writes, so this DataNode cannot ask to leave"
  state=$(state_at "$active")
  [ "$state" = Decommissioned ] ||
    refuse "HDFS copies this DataNode's blocks to others, which need room for them; its state is '$state'"
  # Decommissioning overlooks the blocks that are being written (HDFS-17658).
  ! is_written_to || refuse "a client still writes a block here; 'hdfs dfsadmin -listOpenFiles' names the open files"
}

"$1"
