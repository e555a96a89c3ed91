#!/bin/sh
# Starts a broker. It writes only to the volume and to /tmp, so the root may be read-only.
set -eu

# Erlang reads the cookie only from the home folder, and a link keeps it off the disk.
ln -sf /run/secrets/cookie "$HOME/.erlang.cookie"

# Docker's limit of open files is too low on some machines, and on others so high that Erlang's start
# takes minutes.
# shellcheck disable=SC3045 # dash and BusyBox both know these options.
ulimit -n 65536 2>/dev/null || ulimit -n "$(ulimit -H -n)"

# RabbitMQ reads one folder of settings, so this one also gets those of the image.
export RABBITMQ_CONFIG_FILES=/tmp/conf.d
mkdir "$RABBITMQ_CONFIG_FILES"
for file in /etc/rabbitmq/conf.d/*; do
  [ ! -f "$file" ] || ln -s "$file" "$RABBITMQ_CONFIG_FILES"
done
ln -s /run/secrets/rabbitmq.conf "$RABBITMQ_CONFIG_FILES/50-covey.conf"
echo "[$PLUGINS]." >"$RABBITMQ_ENABLED_PLUGINS_FILE"

# The log goes to a file only if the settings ask for it. A crash dump would leave secrets on the volume.
export RABBITMQ_LOG_BASE=/var/lib/rabbitmq/log ERL_CRASH_DUMP_SECONDS=0
# Streams look for new members once a minute, unless they are told otherwise.
export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-rabbit stream_tick_interval 5000"
export RABBITMQ_DIST_PORT="$PORT_PEERS" ERL_EPMD_ADDRESS="$HOST"

epmd -daemon
escript /program/member.erl enter
/program/supervise escript /program/member.erl settle
exec rabbitmq-server
