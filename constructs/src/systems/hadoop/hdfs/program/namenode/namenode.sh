# shellcheck shell=bash
# Functions of a NameNode's programs.
# shellcheck source-path=SCRIPTDIR source=../hdfs.sh
. /program/hdfs.sh

has_failover() { [ -n "$JOURNALNODES" ]; }

# Prints the lasting name of the NameNode $1.
namenode() { cut -d ' ' -f $(($1 + 1)) <<<"$NAMENODES"; }

# Succeeds if one of the first DataNodes has a name that ends in $1 and its number. Each DataNode has
# "at-" from its first placement on, and the bare number while it runs. The number of DataNodes is no
# variable here, because its change would then restart the NameNodes.
any_datanode() {
  local number
  for number in 0 1 2 3 4; do
    address_of "$HDFS-datanode--$1$number.service.consul" >/dev/null && return
  done
  return 1
}
