# shellcheck shell=bash
# Functions of the members and of the job that resizes them. The programs use only what the official
# image has: bash, coreutils, grep, sed, getent, gosu and ZooKeeper's own scripts.
#
# The list of voters belongs to ZooKeeper, which stores it in each member's volume and changes it
# by "reconfig". That needs a majority of the old list and of the new one, so there are never two
# quorums.
set -u

name_of() { echo "$ENSEMBLE--$1.service.consul"; }

# Sends the four-letter command $3 to the server at host $1, port $2.
tell() {
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  timeout 3 bash -c 'exec 3<>"/dev/tcp/$0/$1" && echo "$2" >&3 && cat <&3' "$@" 2>/dev/null
}

# Prints the list of servers and its version. Fails unless the server at host $1, port $2 serves.
servers_at() { tell "$1" "$2" conf | grep -E '^(server\.[0-9]+|version)='; }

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
  local hosts=$1
  shift
  ZK_CLIENT_HEAP=32 JVMFLAGS=-XX:TieredStopAtLevel=1 timeout 60 \
    zkCli.sh -server "$hosts" reconfig "$@" 2>&1 | grep -vE '^$| INFO |^WATCHER|^WatchedEvent|Exiting JVM'
}
