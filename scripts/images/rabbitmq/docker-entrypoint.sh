#!/bin/sh
# As in the official image, RabbitMQ's own programs step down from root, and others run as they are.
set -eu

if [ "$(id -u)" = 0 ] && [ "${1#rabbitmq}" != "$1" ]; then
  [ "$1" != rabbitmq-server ] || chown -R rabbitmq /var/lib/rabbitmq
  exec setpriv --reuid rabbitmq --regid rabbitmq --init-groups "$@"
fi
exec "$@"
