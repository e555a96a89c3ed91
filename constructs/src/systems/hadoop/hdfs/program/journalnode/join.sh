#!/bin/bash
# Makes the active NameNode begin a new segment, so that it writes to this JournalNode again. $1 is the
# process of the JournalNode.
# shellcheck source-path=SCRIPTDIR source=journalnode.sh
. /program/journalnode.sh

# Without an active NameNode at its start, this JournalNode is part of the next one's first segment.
if ! active_namenode >/dev/null; then
  until active_namenode >/dev/null; do sleep 5; done
  sleep 15
fi
if ! is_formatted; then
  say "a NameNode has become active without this empty JournalNode, which restarts to join the others"
  kill "$1"
  exit
fi
until active=$(active_namenode) && is_in_sync "$COVEY_MEMBER" "$active"; do
  if of_journalnode "$COVEY_MEMBER" JournalNodeInfo HostAndPort >/dev/null && [ -n "$active" ]; then
    hdfs dfsadmin -fs "hdfs://$active:$NAMENODE_PORT" -rollEdits && sleep 12
  fi
  sleep 1
done
