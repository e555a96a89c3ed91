#!/bin/bash
# shellcheck source-path=SCRIPTDIR source=../prepare.sh
. /program/prepare.sh

exec "$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.master.Master \
  --host "$HOST" --port "$SPARK_RPC_PORT" --webui-port "$SPARK_WEB_PORT"
