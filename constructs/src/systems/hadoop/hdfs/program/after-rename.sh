#!/bin/sh
# A JournalNode keeps the log in a folder with the name of the HDFS. No other data contains that name.
set -eu

if [ -d "/data/journal/$RENAMED_FROM" ] && [ ! -e "/data/journal/$HDFS/current/VERSION" ]; then
  rm -rf "/data/journal/${HDFS:?}"
  mv "/data/journal/$RENAMED_FROM" "/data/journal/$HDFS"
  sync /data/journal
fi
