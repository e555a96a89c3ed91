# shellcheck shell=bash
# Functions of a DataNode's programs.
# shellcheck source-path=SCRIPTDIR source=../hdfs.sh
. /program/hdfs.sh

# Prints this DataNode's state at the NameNode $1, such as "In Service" or "Decommissioned".
state_at() {
  of_namenode "$1" NameNodeInfo LiveNodes |
    jq -er --arg address "$HOST:$DATANODE_PORT" '.[] | select(.xferaddr == $address) | .adminState'
}
