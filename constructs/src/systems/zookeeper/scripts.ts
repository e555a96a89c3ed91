/**
 * The programs of the members and of the job that resizes them. They use only what the official
 * image has: bash, coreutils, grep, sed, getent, gosu and ZooKeeper's own scripts.
 *
 * The list of voters belongs to ZooKeeper, which stores it in each member's volume and changes it
 * by `reconfig`. That needs a majority of the old list and of the new one, so there are never two
 * quorums. Member N is the server N + 1, because ZooKeeper's ids begin with 1.
 */

/** The job looks for running members up to this number. Each further voter slows writes down. */
export const membersMost = 9;

const functions = String.raw`set -u

name_of() { echo "$ENSEMBLE--$1.service.consul"; }

# Prints the list of servers and its version. Fails unless the server at host $1, port $2 serves.
servers_at() {
  timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo conf >&3 && cat <&3' "$1" "$2" 2>/dev/null |
    grep -E '^(server\.[0-9]+|version)='
}

# The same from the first member that serves.
servers() {
  local member
  for member in $(seq 0 $((MEMBERS - 1))); do
    servers_at "$(name_of "$member")" "$CLIENT_PORT" && return
  done
  return 1
}

version_in() { sed -n 's/^version=//p' <<<"$1"; }
lines_in() { grep '^server' <<<"$1"; }

# Sends "reconfig" to the servers $1. The client's own log would bury the answer.
reconfig() {
  local connect=$1
  shift
  ZK_CLIENT_HEAP=32 JVMFLAGS=-XX:TieredStopAtLevel=1 timeout 60 \
    zkCli.sh -server "$connect" reconfig "$@" 2>&1 | grep -vE '^$| INFO |^WATCHER|^WatchedEvent|Exiting JVM'
}
`;

const ofMember = String.raw`${functions}
id=$((COVEY_MEMBER + 1))
name=$(name_of "$COVEY_MEMBER")
voter="server.$id=$name:$QUORUM_PORT:$ELECTION_PORT:participant;$name:$CLIENT_PORT"

is_voter() { servers_at "$HOST" "$CLIENT_PORT" | grep -qxF "$voter"; }
`;

/** A member is ready when it has caught up with a leader, and votes. */
export const readinessScript = `${ofMember}\nis_voter`;

/** ZooKeeper writes a snapshot when it founds an ensemble, and when it has copied a leader's data. */
export const emptinessScript = "! ls /data/version-2/snapshot.* >/dev/null 2>&1";

/** Starts as root, like the image's entrypoint, which it ends in. */
export const memberScript = String.raw`${ofMember}
config=/data/conf/zoo.cfg

is_empty() { ${emptinessScript}; }

# Every member must say so itself: a member that does not answer may have the data.
are_all_empty() {
  [ "$(getent ahostsv4 "$ENSEMBLE--empty.service.consul" | grep -c STREAM)" -ge "$MEMBERS" ]
}

# Only with the file "initialize" does a server without data take part in an election.
found() {
  echo "covey: no member has data, so this one founds the ensemble"
  list=$config.dynamic
  echo "$voter" >"$list"
  touch /data/initialize
}

# Stores a list of servers with the version $1. A server starts only if its list names it, so a
# newcomer adds itself without a vote. Its list then counts as just older than the real one, which
# replaces it in the first election, but as newer than any list that a removed member still has.
store_list() {
  local version=$1 lines=$2
  if ! grep -q "^server\.$id=" <<<"$lines"; then
    lines+=$'\n'$(sed 's/:participant;/:observer;/' <<<"$voter")
    version=$(printf %x $((0x$version - 1)))
  fi
  list=$config.dynamic.$version
  echo "$lines" >"$list"
}

choose_list() {
  if ! is_empty; then
    list=$(sed -n 's/^dynamicConfigFile=//p' "$config")
    grep -q "^server\.$id=" "$list" || store_list "$(sed 's/.*\.//' <<<"$list")" "$(cat "$list")"
    return
  fi
  echo "covey: this member has no data, and waits for a member that serves"
  local present
  until present=$(servers); do
    if [ "$COVEY_MEMBER" = 0 ] && are_all_empty; then found; return; fi
    sleep 1
  done
  rm -f /data/initialize
  store_list "$(version_in "$present")" "$(lines_in "$present")"
}

# This file names the present list, so a power cut must leave the old file or the new one.
write_config() {
  cat >"$config.new" <<END
$SETTINGS
admin.serverAddress=$HOST
admin.serverPort=$PORT_WEB
dynamicConfigFile=$list
END
  sync "$list" "$config.new" && mv "$config.new" "$config"
}

# Asks for a vote, or for new ports, once this member has the leader's data. It sends the whole list:
# "-add" is refused if the leader remembers this node's address for a member that has moved since.
become_voter() {
  local port present others
  port=$(sed -n "s/^server\.$id=.*://p" "$list")
  until is_voter; do
    if present=$(servers_at "$HOST" "$port") && ! grep -qxF "$voter" <<<"$present"; then
      others=$(lines_in "$present" | grep -v "^server\.$id=" | tr '\n' ,)
      reconfig "$HOST:$port" -v "$(version_in "$present")" -members "$others$voter"
    fi
    sleep 1
  done
}

# The server binds its ports by its name, which must not depend on Consul.
echo "$HOST $name" >>/etc/hosts
# A name leads to another node once its member is replaced, so Java must not remember it.
printf 'networkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n' >/tmp/java.security

mkdir -p /data/conf
choose_list
write_config || exit
(become_voter &)
(gosu zookeeper perl -e "$EXPORTER" &)

export ZOO_MY_ID=$id ZK_SERVER_HEAP=$((MEMORY_MIB / 2))
export SERVER_JVMFLAGS="$SERVER_JVMFLAGS -Djava.security.properties=/tmp/java.security"
exec /docker-entrypoint.sh zkServer.sh start-foreground "$config"
`;

/**
 * Runs before each new version of the service, while all members still run. It takes the vote from
 * the members that are about to be stopped. If it fails, Covey stops none of them.
 */
export const resizeScript = String.raw`${functions}
runs_any_from() {
  local member
  for member in $(seq "$1" ${membersMost - 1}); do
    getent hosts "$(name_of "$member")" >/dev/null && return
  done
  return 1
}

# Reads a list of servers, and prints the ids of the surplus ones, separated by commas.
surplus_ids() {
  local id
  for id in $(sed -n 's/^server\.\([0-9]*\)=.*/\1/p'); do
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
`;
