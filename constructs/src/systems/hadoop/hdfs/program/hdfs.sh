# shellcheck shell=bash
# Functions with which the members of an HDFS ask each other. None of them starts Java.
# shellcheck source-path=SCRIPTDIR source=../../program/hadoop.sh
. /program/hadoop.sh

# A DataNode that wants to leave makes a folder with its address here, and both NameNodes read it.
# shellcheck disable=SC2034 # The programs of these two use it.
leaving=/.covey/leaving

# Prints the attribute $3 of the bean $2 of the NameNode at $1.
of_namenode() { jmx "$1:$NAMENODE_WEB_PORT" "NameNode,name=$2" "$3"; }

is_active_at() { http "http://$1:$NAMENODE_WEB_PORT/isActive" >/dev/null; }

# Prints the name of the active NameNode.
active_namenode() {
  local name
  for name in $NAMENODES; do
    if is_active_at "$name"; then
      echo "$name"
      return
    fi
  done
  return 1
}

is_out_of_safe_mode() { [ "$(of_namenode "$1" FSNamesystemState FSState)" = Operational ]; }

# Sends the method $2 for the path and query $3 to WebHDFS at the NameNode $1, as the super user.
webhdfs() { http "http://$1:$NAMENODE_WEB_PORT/webhdfs/v1$3&user.name=$(id -un)" --request "$2"; }

# A member is ready once the function $1 has succeeded, and then for as long as the function $2 does.
# So trouble in one member does not make all others unready, which an update would stop without asking.
once_then() {
  if [ -e /tmp/was-ready ]; then "$2"; else "$1" && touch /tmp/was-ready; fi
}

# Ends a check or a stop command with the reason $1 and the exit code $2.
refuse() {
  echo "$1"
  exit "${2:-1}"
}
