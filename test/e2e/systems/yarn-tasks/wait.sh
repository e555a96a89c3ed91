#!/bin/sh
# A mapper that copies its input once the file $1 exists in HDFS. Until then it reports no progress.
until curl --silent --fail --output /dev/null "http://data-namenode.service.consul:9870/webhdfs/v1$1?op=GETFILESTATUS"; do
  sleep 2
done
cat
