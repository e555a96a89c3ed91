#!/bin/bash
# shellcheck source-path=SCRIPTDIR source=../prepare.sh
. /program/prepare.sh

# Spark's own modes keep the same data in the same place as Recovery.java does.
settings=$folder/spark-defaults.conf
if [[ ! -e $folder/Recovery.class ]] && grep -qxF spark.deploy.recoveryMode.factory=Recovery "$settings"; then
  mode=FILESYSTEM
  if grep -q '^spark\.deploy\.zookeeper\.url=' "$settings"; then mode=ZOOKEEPER; fi
  sed -i "s/^\(spark\.deploy\.recoveryMode=\)CUSTOM$/\1$mode/" "$settings"
fi

exec "$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.master.Master \
  --host "$HOST" --port "$SPARK_RPC_PORT" --webui-port "$SPARK_WEB_PORT"
