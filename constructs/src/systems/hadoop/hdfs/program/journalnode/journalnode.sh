# shellcheck shell=bash
# Functions of a JournalNode's programs.
# shellcheck source-path=SCRIPTDIR source=../hdfs.sh
. /program/hdfs.sh

journal=/data/journal/$HDFS

is_formatted() { [ -e "$journal/current/VERSION" ]; }

# Prints the attribute $3 of the bean $2 of the JournalNode with the number $1.
of_journalnode() {
  jmx "$(cut -d ' ' -f $(($1 + 1)) <<<"$JOURNALNODES"):$JOURNALNODE_WEB_PORT" "JournalNode,name=$2" "$3"
}

others() { seq 0 2 | grep -vx "$COVEY_MEMBER"; }

# Succeeds if the NameNode $2 writes to the JournalNode $1. After a restart, a JournalNode takes part
# from the next segment on, and the NameNode learns of that only with its next write.
is_in_sync() {
  local written report
  written=$(of_journalnode "$1" "Journal-$HDFS" TxnsWritten) && [ "$written" -gt 0 ] || return
  report=$(of_namenode "$2" NameNodeInfo NameJournalStatus |
    jq -r '.[] | select(.manager | startswith("QJM")) | .stream' | grep 'Written txid' | cut -d , -f $(($1 + 1))) &&
    [[ $report != *re-sync* && $report != *never* ]]
}
