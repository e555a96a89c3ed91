#!/bin/bash
# Executors are the worker's children and end with its container. So on TERM the worker is first
# decommissioned: its executors finish their tasks, hand their blocks to others, and exit.
# shellcheck source-path=SCRIPTDIR source=prepare.sh
. /program/prepare.sh
# shellcheck source-path=SCRIPTDIR source=find-masters.sh
. /program/find-masters.sh

# The worker starts its executors by the program "bin/java" of this folder.
export IMAGE_JAVA_HOME=${JAVA_HOME-}
JAVA_HOME=/program/executor "$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.worker.Worker \
  --host "$HOST" --port "$PORT_RPC" --webui-port "$PORT_WEB" \
  --work-dir "$SPARK_HOME/work-dir" "$masters" &
worker=$!
decommission() {
  kill -PWR "$worker"
  while pgrep --parent "$worker" --exact java >/dev/null; do sleep 1; done
  kill "$worker"
  wait "$worker"
}
trap decommission TERM
wait "$worker"
