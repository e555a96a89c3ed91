#!/bin/bash
# Runs before each new version of the service, while all members still run. It takes the vote from
# the members that are about to be stopped. If it fails, Covey stops none of them.
# shellcheck source-path=SCRIPTDIR source=member/ensemble.sh
. /program/ensemble.sh

runs_any_from() {
  local member
  for member in $(seq "$1" $((MEMBERS_MOST - 1))); do
    getent hosts "$(name_of "$member")" >/dev/null && return
  done
  return 1
}

# Reads a list of servers, and prints the ids of the surplus ones, separated by commas.
surplus_ids() {
  local id
  sed -n 's/^server\.\([0-9]*\)=.*/\1/p' | while read -r id; do
    [ "$id" -le "$MEMBERS" ] || echo "$id"
  done | paste -sd,
}

# While DNS is away, every member would seem to be stopped.
until getent hosts covey.service.consul >/dev/null; do sleep 1; done
if ! runs_any_from 0; then
  echo "No member runs yet."
  exit 0
fi

surplus=
deadline=$((SECONDS + 60))
while [ "$SECONDS" -lt "$deadline" ]; do
  if present=$(servers); then
    surplus=$(surplus_ids <<<"$present")
    if [ -z "$surplus" ]; then
      echo "No server above $MEMBERS has a vote."
      exit 0
    fi
    echo "Removing the servers $surplus."
    reconfig "$CONNECT" -remove "$surplus"
  fi
  sleep 1
done

if [ -z "$surplus" ] && ! runs_any_from "$MEMBERS"; then
  echo "No member serves. The update goes on, because it stops no member for good and may be the repair."
  exit 0
fi
echo "ZooKeeper '$ENSEMBLE' cannot shrink to $MEMBERS: that needs a majority of the present members and of those that stay. Bring them back, or set members to its former value." >&2
exit 1
