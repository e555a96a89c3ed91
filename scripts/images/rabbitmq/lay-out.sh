#!/bin/sh
# Gives conda-forge's RabbitMQ and Erlang the places, owners and defaults of the official image.
set -eu

ln -s /opt/conda/lib/erlang /opt/erlang
ln -s /opt/conda/lib/rabbitmq /opt/rabbitmq
sed -i 's/^SYS_PREFIX=.*/SYS_PREFIX=/' /opt/rabbitmq/sbin/rabbitmq-defaults

set -- /var/lib/rabbitmq /var/log/rabbitmq /etc/rabbitmq /etc/rabbitmq/conf.d
mkdir -p "$@"
printf '%s\n' 'loopback_users.guest = false' 'log.console = true' >/etc/rabbitmq/conf.d/10-defaults.conf
chown -R rabbitmq:rabbitmq "$@"
chmod 1777 "$@"
# The official management image enables its plugin as root, which leaves this file to root.
echo '[rabbitmq_management,rabbitmq_prometheus].' >/etc/rabbitmq/enabled_plugins
chmod 644 /etc/rabbitmq/enabled_plugins
ln -s /var/lib/rabbitmq/.erlang.cookie /root/.erlang.cookie
