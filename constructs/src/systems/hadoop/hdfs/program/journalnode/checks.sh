#!/bin/bash
# Runs the check or stop command $1 of a JournalNode.
# shellcheck source-path=SCRIPTDIR source=journalnode.sh
. /program/journalnode.sh

answers() { (: <>"/dev/tcp/$HOST/$JOURNALNODE_PORT") 2>/dev/null; }

# A deploy starts the NameNodes after the JournalNodes, so nobody may write yet.
has_started() {
  local active
  answers || return
  active=$(active_namenode) || return 0
  is_in_sync "$COVEY_MEMBER" "$active"
}

is_ready() { once_then has_started answers; }

# The active NameNode ends itself if fewer than two JournalNodes take a write.
may_stop() {
  local active other
  active=$(active_namenode) || return 0
  for other in $(others); do
    is_in_sync "$other" "$active" || refuse "the active NameNode does not write to JournalNode $other"
  done
}

"$1"
