#!/bin/sh
# A drill runs this on a restored copy. It passes once Valkey has loaded all data and answers.
set -eu

# Valkey would start empty, and that proves nothing.
if [ ! -d /data/appendonlydir ]; then
  echo "The backup has no append-only files of Valkey." >&2
  exit 1
fi

# The path passes over the valkey-cli that logs in to a member.
ask() { /usr/local/bin/valkey-cli -s /tmp/check.sock "$@"; }

valkey-server /run/secrets/settings.conf --dir /data --appendonly yes --port 0 --unixsocket /tmp/check.sock &
until [ "$(ask ping 2>/dev/null)" = PONG ]; do
  if ! kill -0 $! 2>/dev/null; then
    echo "Valkey cannot load the backup, for the reason above." >&2
    exit 1
  fi
  sleep 0.2
done
ask info keyspace
ask shutdown nosave
wait $!
