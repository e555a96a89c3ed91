#!/bin/sh
# Behaves like the official image's entrypoint: options and a configuration file go to redis-server,
# which runs as the user redis and owns its working directory.
set -eu

case ${1-} in -* | *.conf) set -- redis-server "$@" ;; esac

if [ "${1-}" = redis-server ] && [ "$(id -u)" = 0 ]; then
  find . ! -user redis -exec chown redis {} +
  exec setpriv --reuid redis --regid redis --clear-groups "$0" "$@"
fi

[ "$(umask)" != 0022 ] || umask 0077
exec "$@"
