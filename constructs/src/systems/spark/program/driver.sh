#!/bin/bash
# Takes the arguments of spark-submit.
# A firewall closes only the ports that Covey knows. Later lines, such as the user's, override these.
SPARK_SETTINGS="spark.driver.port=$PORT_DRIVER
spark.driver.blockManager.port=$PORT_BLOCKS
spark.ui.port=$PORT_WEB
$SPARK_SETTINGS"
# shellcheck source-path=SCRIPTDIR source=prepare.sh
. /program/prepare.sh
# shellcheck source-path=SCRIPTDIR source=find-masters.sh
. /program/find-masters.sh

exec "$SPARK_HOME/bin/spark-submit" --master "$masters" --conf "spark.driver.host=$HOST" "$@"
