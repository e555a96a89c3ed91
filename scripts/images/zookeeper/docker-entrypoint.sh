#!/bin/bash
# Behaves like the official image's entrypoint: the server runs as the user zookeeper, and a missing
# configuration or server id is written. Of the official variables it knows only ZOO_MY_ID and the folders.
set -eu

if [ "${1-}" = zkServer.sh ] && [ "$(id -u)" = 0 ]; then
  chown -R zookeeper "$ZOO_DATA_DIR" "$ZOO_DATA_LOG_DIR" "$ZOO_LOG_DIR"
  exec gosu zookeeper "$0" "$@"
fi

[ -f "$ZOO_CONF_DIR/zoo.cfg" ] ||
  printf '%s\n' "dataDir=$ZOO_DATA_DIR" "dataLogDir=$ZOO_DATA_LOG_DIR" clientPort=2181 >"$ZOO_CONF_DIR/zoo.cfg"
[ -f "$ZOO_DATA_DIR/myid" ] || echo "${ZOO_MY_ID:-1}" >"$ZOO_DATA_DIR/myid"

exec "$@"
