#!/bin/bash
# Starts a NameNode. The file /data/state says what its volume holds:
#
#   formatting, copying   a start was cut short, and /data/name is worthless
#   alone                 the small form's file system, with its whole log
#   sharing               the same, but its log may be half-way in the JournalNodes
#   shared                a file system whose log is in the JournalNodes
# shellcheck source-path=SCRIPTDIR source=namenode.sh
. /program/namenode.sh

# A power cut must leave the old state or the new one, and the new one only with all its files.
set_state() { echo "$1" >/data/state.new && sync && mv /data/state.new /data/state && sync; }

# Prints "formatted" or "empty" for each JournalNode, or "silent".
journals() {
  local name status
  for name in $JOURNALNODES; do
    if ! status=$(jmx "$name:$JOURNALNODE_WEB_PORT" JournalNode,name=JournalNodeInfo JournalsStatus); then
      echo silent
    elif [[ $status == *'"Formatted":"true"'* ]]; then
      echo formatted
    else
      echo empty
    fi
  done
}

# Prints why the JournalNodes must not be formatted, unless this NameNode has begun that in the state $1.
why_keep_journals() {
  case $(journals) in
    *silent*) echo "a JournalNode does not answer, and may hold a file system's log" ;;
    *formatted*) [ "$state" = "$1" ] || echo "the JournalNodes hold a file system's log" ;;
  esac
}

# Prints why this NameNode must not make a new file system.
why_not_format() {
  if [ "$COVEY_MEMBER" != 0 ]; then
    echo "only NameNode 0 makes a new file system"
  elif any_datanode at-; then
    echo "DataNodes have volumes, so a file system exists"
  elif ! address_of "$(namenode 0)" >/dev/null; then
    # A silent DNS looks as if there were no DataNode.
    echo "DNS does not answer"
  else
    why_keep_journals formatting
  fi
}

# Says why this member waits: once in the log, and as a standing problem.
wait_because() {
  [ "$(cat /tmp/waiting 2>/dev/null)" = "$1" ] || say "$1"
  echo "$1" >/tmp/waiting
  sleep 1
}

format() {
  say "no member has data, so this NameNode makes a new file system"
  set_state formatting && rm -rf /data/name && hdfs namenode -format -force -nonInteractive || return
  touch /data/needs-folders
  if has_failover; then become_shared; else set_state alone; fi
}

# ZooKeeper may still name the active NameNode of an earlier file system.
become_shared() { hdfs zkfc -formatZK -force && set_state shared; }

copy() {
  say "this NameNode has no data, and copies the image of the active one"
  set_state copying && rm -rf /data/name && hdfs namenode -bootstrapStandby -force -nonInteractive &&
    set_state shared
}

fill_volume() {
  local reason way_out="Restore the NameNode's backup by 'covey volumes restore $COVEY_SERVICE --backup latest'"
  if has_failover; then way_out="It copies from the other NameNode when that is active"; fi
  if has_failover && active_namenode >/dev/null; then
    copy || exit
  elif [ "$COVEY_MEMBER" != 0 ] && ! any_datanode at-; then
    wait_because "NameNode $COVEY_MEMBER waits until NameNode 0 has made the file system and is active."
  # One lost answer of DNS must not decide this.
  elif reason=$(why_not_format) && [ -z "$reason" ] && sleep 1 && reason=$(why_not_format) && [ -z "$reason" ]; then
    format || exit
  else
    wait_because "NameNode $COVEY_MEMBER has no data, and does not format: $reason. $way_out. To give up all files, remove HDFS '$HDFS' and its volumes."
  fi
}

share_log() {
  local reason
  reason=$(why_keep_journals sharing)
  if [ -n "$reason" ]; then
    wait_because "NameNode $COVEY_MEMBER has the small form's data, and cannot hand its log over: $reason. If that log is of another HDFS, remove the volume $HDFS-journalnode."
  else
    say "this NameNode has the small form's data, and hands its log to the JournalNodes"
    set_state sharing && daemon hdfs namenode -initializeSharedEdits -force && become_shared || exit
  fi
}

# Takes one step, and succeeds when the volume is fit for this form.
prepare_volume() {
  state=$(cat /data/state 2>/dev/null)
  # Somebody has brought the folder of another installation.
  if [ -z "$state" ] && [ -e /data/name/current ]; then state=alone; fi
  case $state in
    shared)
      has_failover && return
      wait_because "The NameNode's newest changes are in JournalNodes, so it cannot run alone. Remove HDFS '$HDFS' from the program with its volumes kept, deploy, and add it again with zookeeper."
      ;;
    alone | sharing)
      has_failover || { set_state alone && return; }
      share_log
      ;;
    *) fill_volume ;;
  esac
  return 1
}

trap exit TERM
wait_for_own_name "$(namenode "$COVEY_MEMBER")"
# shellcheck disable=SC2086 # Both are lists of names.
wait_for_names $NAMENODES $JOURNALNODES
touch /data/leaving
until prepare_volume; do :; done
rm -f /tmp/waiting

if has_failover; then
  /program/supervise --always bash /program/side.sh control_failover
else
  /program/supervise bash /program/side.sh keep_checkpoints
fi
/program/supervise bash /program/side.sh make_folders
/program/supervise bash /program/side.sh follow_leaving
/program/supervise bash /program/side.sh ask_for_reports
RACK_SEEN=/tmp/rack-seen exec_daemon hdfs namenode
