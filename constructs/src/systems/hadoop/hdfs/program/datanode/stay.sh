#!/bin/bash
# Takes back this node's wish to leave: at the start, because the set has grown again, and when Covey
# has not asked for a minute, because the shrink was taken back. A DataNode that has stopped keeps its
# wish, or the NameNode would count its blocks as copies until it takes it for dead.
# shellcheck source-path=SCRIPTDIR source=datanode.sh
. /program/datanode.sh

is_asked_to_leave() { [ $(($(date +%s) - $(stat --format=%Y /tmp/leaving))) -lt 60 ]; }

[ -e /tmp/leaving ] || touch --date=@0 /tmp/leaving
while :; do
  if [ -e /tmp/leaving ] && ! is_asked_to_leave && active=$(active_namenode) && state_at "$active" >/dev/null; then
    webhdfs "$active" DELETE "$leaving/$HOST?op=DELETE" >/dev/null && rm /tmp/leaving
  fi
  sleep 3
done
