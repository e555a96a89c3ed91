#!/bin/bash
# Succeeds if the other voters are a quorum without this member. A server answers "conf" only when
# it leads or has caught up with the leader.
# shellcheck source-path=SCRIPTDIR source=member.sh
. /program/member.sh

if ! present=$(servers_at "$HOST" "$CLIENT_PORT" || servers); then
  echo "no member serves, so an election may be under way"
  exit 1
fi
voters=$(grep ':participant;' <<<"$present")
# The resize job has taken the vote from a surplus member.
grep -q "^server\.$id=" <<<"$voters" || exit 0

# One or two voters have no quorum without each of them, so all others must do.
count=$(wc -l <<<"$voters")
needed=$((count <= 2 ? count - 1 : count / 2 + 1))
serving=0
silent=
while IFS=';' read -r server address; do
  [[ $server != "server.$id="* ]] || continue
  if servers_at "${address%:*}" "${address##*:}" >/dev/null; then
    serving=$((serving + 1))
  else
    silent+=" $address"
  fi
done <<<"$voters"
[ "$serving" -lt "$needed" ] || exit 0
echo "$needed other voters must be in sync with the leader, but $serving are; these do not serve:$silent"
exit 1
