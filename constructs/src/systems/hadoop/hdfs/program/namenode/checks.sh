#!/bin/bash
# Runs the check or stop command $1 of a NameNode.
# shellcheck source-path=SCRIPTDIR source=namenode.sh
. /program/namenode.sh

is_active() { is_active_at "$HOST"; }

answers() { [[ $(of_namenode "$HOST" NameNodeStatus State) =~ ^(active|standby)$ ]]; }

# Only DataNodes end the safe mode, and a deploy starts them after the NameNodes.
has_started() {
  [ ! -e /tmp/waiting ] || refuse "$(cat /tmp/waiting)"
  answers && [ ! -e /data/needs-folders ] && active_namenode >/dev/null || return
  if has_failover; then (: <>"/dev/tcp/$HOST/$FAILOVER_PORT") 2>/dev/null || return; fi
  is_out_of_safe_mode "$HOST" || ! any_datanode ""
}

is_ready() { once_then has_started answers; }

may_stop() {
  local other here there
  other=$(namenode $((1 - COVEY_MEMBER)))
  if ! is_active; then
    is_active_at "$other" || refuse "no NameNode is active, so a failover may be under way"
    return
  fi
  # An update may be what ends this one's safe mode, and the standby could do no better.
  is_out_of_safe_mode "$HOST" || return 0
  is_out_of_safe_mode "$other" || refuse "the standby is in safe mode, or does not answer"
  here=$(of_namenode "$HOST" FSNamesystemState NumLiveDataNodes) &&
    there=$(of_namenode "$other" FSNamesystemState NumLiveDataNodes) || return
  [ "$there" -ge "$here" ] || refuse "the standby knows only $there of $here DataNodes"
}

hand_over() {
  is_active || return 0
  hdfs haadmin -failover "nn$COVEY_MEMBER" "nn$((1 - COVEY_MEMBER))"
}

# The texts of problems have no counts, so that each stays one problem. The exit code 2 is an error.
report_writes() {
  # The first deploy has not come to the DataNodes yet.
  any_datanode at- || return 0
  [ ! -e /tmp/waiting ] || refuse "$(cat /tmp/waiting)" 2
  active_namenode >/dev/null ||
    refuse "No NameNode of HDFS '$HDFS' is active, so nobody can read or write. 'covey logs $COVEY_SERVICE' says why." 2
  is_active || return 0
  [ "$(of_namenode "$HOST" FSNamesystemState FSState)" != safeMode ] ||
    refuse "HDFS '$HDFS' is in safe mode, so nobody can write. Start its DataNodes, or make room on the NameNode's volume; 'hdfs dfsadmin -safemode leave' ends it by force." 2
}

report_blocks() {
  local missing lacking
  is_active && missing=$(of_namenode "$HOST" NameNodeInfo NumberOfMissingBlocks) &&
    lacking=$(of_namenode "$HOST" FSNamesystemState LowRedundancyBlocks) || return 0
  [ "$missing" = 0 ] ||
    refuse "HDFS '$HDFS' has blocks that no living DataNode holds. Bring the DataNodes back; 'hdfs fsck / -list-corruptfileblocks' names the files." 2
  [ "$lacking" = 0 ] ||
    refuse "HDFS '$HDFS' has blocks with too few copies. It copies them if it has enough DataNodes with room; 'hdfs fsck /' names the files."
}

report_space() {
  local used free
  is_active && used=$(of_namenode "$HOST" FSNamesystemState CapacityUsed) &&
    free=$(of_namenode "$HOST" FSNamesystemState CapacityRemaining) || return 0
  # A DataNode takes a block only if it has room for a whole one.
  if [ "$(of_namenode "$HOST" NameNodeInfo LiveNodes | jq "length > 0 and all(.[]; .remaining < $(block_size))")" = true ]; then
    refuse "HDFS '$HDFS' is full: no DataNode has room for a block. Delete files, raise dataNodes.size, or add DataNodes." 2
  fi
  [ $((free * 9)) -ge "$used" ] ||
    refuse "HDFS '$HDFS' is more than 90 % full. Delete files, raise dataNodes.size, or add DataNodes."
}

block_size() { webhdfs "$HOST" GET "/?op=GETSERVERDEFAULTS" | jq .FsServerDefaults.blockSize; }

"$1"
