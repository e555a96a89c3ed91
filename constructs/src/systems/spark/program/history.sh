#!/bin/bash
SPARK_SETTINGS="spark.history.ui.port=$PORT_WEB
$SPARK_SETTINGS"
# shellcheck source-path=SCRIPTDIR source=prepare.sh
. /program/prepare.sh

# Neither this server nor an application starts without the folder, and any user may write its log there.
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$HADOOP_CONF_DIR:$SPARK_HOME/jars/*" \
  org.apache.hadoop.fs.FsShell -D fs.permissions.umask-mode=000 -mkdir -p "$SPARK_EVENT_LOGS"
exec "$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.history.HistoryServer
