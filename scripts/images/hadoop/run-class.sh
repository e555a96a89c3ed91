#!/bin/bash
# Stands in for `hadoop`, `hdfs`, `yarn` and `mapred`, which Maven Central does not have. It reads the
# same variables as they do, and needs the same folders. It runs daemons only in the foreground.
set -e

program=$(basename "$0")
fail() {
  echo "ERROR: $*" >&2
  exit 1
}

while [[ $1 == --* ]]; do
  case $1 in
    --config) HADOOP_CONF_DIR=$2 ;;
    --loglevel) HADOOP_LOGLEVEL=$2 ;;
    *) fail "this image leaves out the option $1; use the official image" ;;
  esac
  shift 2
done
subcommand=$1
shift || fail "$program needs a subcommand"

export HADOOP_HOME=${HADOOP_HOME:-/opt/hadoop}
export HADOOP_CONF_DIR=${HADOOP_CONF_DIR:-$HADOOP_HOME/etc/hadoop}
for part in COMMON HDFS YARN MAPRED; do export "HADOOP_${part}_HOME=$HADOOP_HOME"; done
for file in hadoop-env.sh "$program-env.sh"; do
  # shellcheck source=/dev/null
  [ ! -f "$HADOOP_CONF_DIR/$file" ] || . "$HADOOP_CONF_DIR/$file"
done
[ -f "$HADOOP_CONF_DIR/log4j.properties" ] ||
  echo "WARNING: log4j.properties is not found. HADOOP_CONF_DIR may be incomplete." >&2

share=$HADOOP_HOME/share/hadoop
CLASSPATH="$share/common/lib/*:$share/common/*:$share/hdfs:$share/hdfs/*:$share/mapreduce/*:$share/yarn/*"
if [ -n "$HADOOP_USER_CLASSPATH_FIRST" ]; then
  CLASSPATH=${HADOOP_CLASSPATH:+$HADOOP_CLASSPATH:}$CLASSPATH
else
  CLASSPATH=$CLASSPATH${HADOOP_CLASSPATH:+:$HADOOP_CLASSPATH}
fi
export CLASSPATH=$HADOOP_CONF_DIR:$CLASSPATH

daemon=
class=
case "$program $subcommand" in
  "hdfs namenode") daemon=hdfs.server.namenode.NameNode ;;
  "hdfs secondarynamenode") daemon=hdfs.server.namenode.SecondaryNameNode ;;
  "hdfs datanode") daemon=hdfs.server.datanode.DataNode ;;
  "hdfs journalnode") daemon=hdfs.qjournal.server.JournalNode ;;
  "hdfs zkfc") daemon=hdfs.tools.DFSZKFailoverController ;;
  "hdfs balancer") daemon=hdfs.server.balancer.Balancer ;;
  "yarn resourcemanager") daemon=yarn.server.resourcemanager.ResourceManager ;;
  "yarn nodemanager") daemon=yarn.server.nodemanager.NodeManager ;;
  "mapred historyserver") daemon=mapreduce.v2.hs.JobHistoryServer ;;
  "hadoop fs" | "hdfs dfs") client=fs.FsShell ;;
  "hadoop jar" | "yarn jar") client=util.RunJar ;;
  "hdfs dfsadmin") client=hdfs.tools.DFSAdmin ;;
  "hdfs haadmin") client=hdfs.tools.DFSHAAdmin ;;
  "hdfs fsck") client=hdfs.tools.DFSck ;;
  "hdfs getconf") client=hdfs.tools.GetConf ;;
  "yarn app" | "yarn application" | "yarn applicationattempt" | "yarn container")
    client=yarn.client.cli.ApplicationCLI
    set -- "$subcommand" "$@"
    ;;
  "yarn logs") client=yarn.client.cli.LogsCLI ;;
  "yarn node") client=yarn.client.cli.NodeCLI ;;
  "yarn queue") client=yarn.client.cli.QueueCLI ;;
  "yarn rmadmin") client=yarn.client.cli.RMAdminCLI ;;
  "mapred job") client=mapred.JobClient ;;
  "mapred streaming")
    client=util.RunJar
    set -- "$share"/tools/lib/hadoop-streaming-*.jar "$@"
    ;;
  *" version") client=util.VersionInfo ;;
  *" classpath") exec echo "$CLASSPATH" ;;
  *" "*.*) class=$subcommand ;;
  *) fail "this image leaves out '$program $subcommand'; use the official image" ;;
esac

own_options=${program^^}_${subcommand^^}_OPTS
options=${HADOOP_OPTS:--Djava.net.preferIPv4Stack=true}
[ -n "$daemon" ] || options+=" $HADOOP_CLIENT_OPTS"
[ -n "$class" ] || options+=" ${!own_options}"

# Adds an option unless the options mention its name.
by_default() { [[ $options == *"$1"* ]] || options+=" $2"; }
with_unit() { if [[ $1 =~ ^[0-9]+$ ]]; then echo "${1}m"; else echo "$1"; fi; }
heap=${HADOOP_HEAPSIZE_MAX:-$HADOOP_HEAPSIZE}
[ -z "$heap" ] || by_default Xmx "-Xmx$(with_unit "$heap")"
[ -z "$HADOOP_HEAPSIZE_MIN" ] || by_default Xms "-Xms$(with_unit "$HADOOP_HEAPSIZE_MIN")"
logs=${HADOOP_LOG_DIR:-$HADOOP_HOME/logs}
for setting in "yarn.log.dir=$logs" "hadoop.log.dir=$logs" "hadoop.log.file=${HADOOP_LOGFILE:-hadoop.log}" \
  "hadoop.home.dir=$HADOOP_HOME" "hadoop.root.logger=${HADOOP_ROOT_LOGGER:-${HADOOP_LOGLEVEL:-INFO},console}" \
  "hadoop.security.logger=${HADOOP_SECURITY_LOGGER:-INFO,NullAppender}"; do
  by_default "${setting%%=*}" "-D$setting"
done

if [ -n "$daemon" ]; then
  pids=${HADOOP_PID_DIR:-/tmp}
  for folder in "$pids" "$logs"; do
    { mkdir -p "$folder" && touch "$folder/$$" && rm "$folder/$$"; } 2>/dev/null || fail "Unable to write in $folder. Aborting."
  done
  pid_file=$pids/hadoop-${HADOOP_IDENT_STRING:-$USER}-$subcommand.pid
  if [ -f "$pid_file" ] && ps -o args= -p "$(cat "$pid_file")" | grep -q -- "-Dproc_$subcommand"; then
    fail "$subcommand is running as process $(cat "$pid_file"). Stop it first."
  fi
  echo $$ >"$pid_file"
fi

# shellcheck disable=SC2086 # The real scripts split the options at blanks, too.
exec "$JAVA_HOME/bin/java" "-Dproc_$subcommand" $options "${class:-org.apache.hadoop.${daemon:-$client}}" "$@"
