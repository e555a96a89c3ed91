# shellcheck shell=bash
# Functions of all of Hadoop's daemons. The programs use only what all official images have: bash 4.2,
# coreutils, grep, sed, getent, curl, jq and Hadoop's own scripts.
set -u -o pipefail

say() { echo "covey: $*"; }

# Runs a command with the daemon's heap and log level. "exec_daemon" puts it in place of the shell.
daemon() { (exec_daemon "$@"); }
exec_daemon() {
  # A daemon that has run out of memory may still answer its checks, so it must end.
  HADOOP_OPTS="$HADOOP_OPTS -XX:+ExitOnOutOfMemoryError" HADOOP_HEAPSIZE_MAX=${HEAP_MIB%.*}m HADOOP_LOGLEVEL=INFO exec "$@"
}

# Prints the page at the URL $1. Further arguments go to curl. It gives up on a dead host after 1 s.
http() { curl --silent --fail --noproxy '*' --connect-timeout 1 --max-time 4 "$@"; }

# Prints the attribute $3 of the bean $2, such as "NameNode,name=NameNodeInfo", of the daemon whose
# web page is at $1. Beans that Hadoop makes from its metrics are up to 10 s old.
jmx() {
  local page value
  page=$(http "http://$1/jmx?get=Hadoop:service=$2::$3") && value=$(jq -er ".beans[0].$3" <<<"$page") &&
    echo "$value"
}

# Prints the address of the name $1, and fails if it has none.
address_of() { getent ahostsv4 "$1" | sed -n '1s/ .*//p'; }

# Waits until all these names answer, because Hadoop refuses a peer that has no address.
wait_for_names() {
  local name
  for name in "$@"; do
    address_of "$name" >/dev/null || say "waiting until $name has an address"
    until address_of "$name" >/dev/null; do sleep 0.5; done
  done
}

# Waits until the name $1 leads to this node, because the daemon binds its ports by that name.
wait_for_own_name() {
  [ "$(address_of "$1")" = "$HOST" ] || say "waiting until $1 leads to $HOST"
  until [ "$(address_of "$1")" = "$HOST" ]; do sleep 0.5; done
}
