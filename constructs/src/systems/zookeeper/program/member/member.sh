# shellcheck shell=bash
# Names this member, and tells its state.
# shellcheck source-path=SCRIPTDIR source=ensemble.sh
. /program/ensemble.sh

# ZooKeeper's ids begin with 1.
id=$((COVEY_MEMBER + 1))
name=$(name_of "$COVEY_MEMBER")
voter="server.$id=$name:$QUORUM_PORT:$ELECTION_PORT:participant;$name:$CLIENT_PORT"

is_voter() { servers_at "$HOST" "$CLIENT_PORT" | grep -qxF "$voter"; }

is_leader() { tell "$HOST" "$CLIENT_PORT" srvr | grep -qx 'Mode: leader'; }

# ZooKeeper writes a snapshot when it founds an ensemble, and when it has copied a leader's data.
is_empty() { ! ls /data/version-2/snapshot.* >/dev/null 2>&1; }
