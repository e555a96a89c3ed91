#!/bin/bash
# Takes the arguments of spark-submit.
# shellcheck source-path=SCRIPTDIR source=prepare.sh
. /program/prepare.sh
# shellcheck source-path=SCRIPTDIR source=find-masters.sh
. /program/find-masters.sh

exec "$SPARK_HOME/bin/spark-submit" --master "$masters" --conf "spark.driver.host=$HOST" "$@"
