# shellcheck shell=bash
# Functions of a DataNode's programs.
# shellcheck source-path=SCRIPTDIR source=../hdfs.sh
. /program/hdfs.sh

# Succeeds while a client writes a block here. The folder "rbw" also keeps blocks of writers that died.
is_written_to() { [ -n "$(find /proc/[0-9]*/fd -lname '/data/blocks/*/rbw/*' -print -quit 2>/dev/null)" ]; }

# Prints this DataNode's state at the NameNode $1, such as "In Service" or "Decommissioned".
state_at() {
  of_namenode "$1" NameNodeInfo LiveNodes |
    jq -er --arg address "$HOST:$DATANODE_PORT" '.[] | select(.xferaddr == $address) | .adminState'
}
