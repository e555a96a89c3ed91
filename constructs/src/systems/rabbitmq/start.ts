/**
 * An Erlang script with this program. One scheduler is enough for it, and its tables are small
 * however many files the container may open.
 */
export function escriptOf(program: string): string {
  return `#!/usr/bin/env escript
%%! +S 1 +SDio 1 +Q 1024 +P 4096 +sbwt none +sbwtdcpu none +sbwtdio none
-mode(compile).
-compile(nowarn_unused_function).
${program}`;
}

/** Erlang reads the cookie only from the home folder, and a link keeps it off the disk. */
const prepare = `set -eu
ln -sf /run/secrets/cookie "$HOME/.erlang.cookie"
printf %s "$PROGRAM" >/tmp/program
unset PROGRAM`;

export const coordinatorStart = `${prepare}
exec escript /tmp/program`;

/**
 * Docker's limit of open files is too low on some machines, and on others so high that Erlang's start
 * takes minutes. Streams look for new members once a minute, unless they are told otherwise. In the
 * official image root owns the list of plugins, so the user can only replace that file.
 */
export const memberStart = `${prepare}
ulimit -n 65536 2>/dev/null || ulimit -n "$(ulimit -H -n)"
ln -s /run/secrets/rabbitmq.conf /etc/rabbitmq/conf.d/50-covey.conf
rm -f /etc/rabbitmq/enabled_plugins
echo "[$PLUGINS]." >/etc/rabbitmq/enabled_plugins
export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-rabbit stream_tick_interval 5000"
export RABBITMQ_DIST_PORT="$PORT_PEERS" ERL_EPMD_ADDRESS="$HOST"
epmd -daemon
escript /tmp/program enter
(escript /tmp/program settle &)
exec rabbitmq-server`;
