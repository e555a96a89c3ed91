#!/bin/sh
# As in the official image, RabbitMQ's own programs step down from root, and others run as they are.
set -eu

if [ "$(id -u)" = 0 ]; then
  case "$1" in
    rabbitmq-server)
      chown -R rabbitmq /var/lib/rabbitmq
      exec gosu rabbitmq "$@"
      ;;
    rabbitmq*) exec gosu rabbitmq "$@" ;;
  esac
fi
exec "$@"
