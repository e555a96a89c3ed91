#!/bin/bash
# Asks for a vote, or for new ports, once this member has the leader's data. It sends the whole list:
# "-add" is refused if the leader remembers this node's address for a member that has moved since.
# shellcheck source-path=SCRIPTDIR source=member.sh
. /program/member.sh

# The server listens on the port of its stored list until the new list is confirmed.
port=$1
until is_voter; do
  if present=$(servers_at "$HOST" "$port") && ! grep -qxF "$voter" <<<"$present"; then
    others=$(lines_in "$present" | grep -v "^server\.$id=" | tr '\n' ,)
    reconfig "$HOST:$port" -v "$(version_in "$present")" -members "$others$voter"
  fi
  sleep 1
done
