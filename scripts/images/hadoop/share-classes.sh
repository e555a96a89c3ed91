#!/bin/bash
# Archives the classes that clients, tasks and daemons load, which halves the work of a JVM's start.
set -eu
work=$(mktemp --directory)
java=/usr/lib/jvm/debian
share=/opt/hadoop/share/hadoop
export HADOOP_LOG_DIR=$work HADOOP_PID_DIR=$work

listed() { HADOOP_OPTS="-XX:DumpLoadedClassList=$work/$2.list -Dhadoop.tmp.dir=$work" exec "$@" >/dev/null 2>&1; }
listed yarn resourcemanager \
  -Dyarn.resourcemanager.{,scheduler.,resource-tracker.,admin.}address=localhost:0 \
  -Dyarn.resourcemanager.webapp.address=localhost:0 \
  -Dyarn.resourcemanager.scheduler.class=org.apache.hadoop.yarn.server.resourcemanager.scheduler.fair.FairScheduler &
daemon=$!
(listed hadoop jar "$share"/mapreduce/hadoop-mapreduce-examples-*.jar wordcount /etc/passwd "$work/counts")
(listed hdfs dfs -ls hdfs://localhost:1/) || true
until grep --quiet ApplicationClientProtocolPBServiceImpl "$work/resourcemanager.list"; do
  kill -0 "$daemon"
  sleep 1
done
kill "$daemon"
wait "$daemon" || true

jars=("$share"/{common/lib,common,hdfs,mapreduce,yarn}/*.jar)
(IFS=: && echo "${jars[*]}") >/usr/lib/jvm/jre/hadoop.classpath
awk '!seen[$0]++' "$work"/*.list >"$work/classes"
"$java/bin/java" -Xshare:dump -XX:+UseSerialGC "-XX:SharedClassListFile=$work/classes" \
  -XX:SharedArchiveFile=/usr/lib/jvm/jre/hadoop.jsa -cp "$(</usr/lib/jvm/jre/hadoop.classpath)" >/dev/null
rm -rf "$work" /tmp/hadoop* /tmp/hsperfdata_* /tmp/jetty*
