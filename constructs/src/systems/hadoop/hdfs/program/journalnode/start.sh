#!/bin/bash
# Starts a JournalNode. At the first deploy it stays empty until NameNode 0 formats it.
# shellcheck source-path=SCRIPTDIR source=journalnode.sh
. /program/journalnode.sh

# Prints the value of $1 in the text $2, which reads "{ClusterId=CID-1, NamespaceId=2}".
field() { sed -n "s/.*[{ ]$1=\([^,}]*\).*/\1/p" <<<"$2"; }

# Gives an empty volume the file system's identity and the others' promise, which Hadoop 3.4 leaves to a
# person. The JournalNode then fetches the finished segments by itself. This member has forgotten what
# it once confirmed, so it must not take part in a recovery before the others have replaced that
# knowledge: it joins only while a NameNode is active, and while both others answer.
rejoin() {
  local other info epoch promised=0
  for other in $(others); do
    info=$(of_journalnode "$other" JournalNodeInfo StorageInfos) &&
      epoch=$(of_journalnode "$other" "Journal-$HDFS" LastPromisedEpoch) || return
    [ "$epoch" -le "$promised" ] || promised=$epoch
  done
  [[ $info =~ NamespaceId=[1-9] ]] || return
  rm -rf /data/rejoin
  mkdir -p /data/rejoin/current/paxos /data/journal
  echo "$promised" >/data/rejoin/current/last-promised-epoch
  cat >/data/rejoin/current/VERSION <<END
storageType=JOURNAL_NODE
layoutVersion=$(field LayoutVersion "$info")
namespaceID=$(field NamespaceId "$info")
clusterID=$(field ClusterId "$info")
cTime=$(field CreationTime "$info")
END
  sync && rm -rf "$journal" && mv /data/rejoin "$journal" && sync
}

trap exit TERM
# shellcheck disable=SC2086 # It is a list of names.
wait_for_names $JOURNALNODES
if ! is_formatted && active_namenode >/dev/null; then
  say "this JournalNode has no data, and joins the two others"
  until active_namenode >/dev/null && rejoin; do sleep 1; done
fi
/program/supervise bash /program/join.sh $$
exec_daemon hdfs journalnode
