#!/bin/sh
# Arguments: start, stop or status. The machine calls this when it boots or shuts down. The script
# reads what to start from its directory, so that entries in init or cron never have to change.
# Consul keeps running after `stop`; so do tasks, unless the machine shuts down.
umask 077
PATH=${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
here=$(dirname "$0")
cd "$here" || exit 1
stop_within=15

. ../keep-running/runs.sh

fail() {
  echo "$here: $1" >&2
  exit 1
}

start() {
  runs supervisor.pid "$here/supervise.sh" && return 0
  # Two agents would compete for the ports. The next apply ends this one and starts it under a supervisor.
  runs agent.pid covey.js && fail "an agent runs without a supervisor: process $pid"
  # Left from before the machine restarted.
  rm -f supervisor.pid agent.pid watcher.pid
  runtime=$(cat runtime) || exit 1
  [ -x "$runtime" ] || fail "$runtime is not an executable program"
  detach='nohup'
  command -v setsid > /dev/null && detach='setsid'
  env -i PATH="$PATH" HOME="${HOME:-/}" LANG="${LANG:-C.UTF-8}" USER="${USER:-}" \
    "$detach" /bin/sh "$here/supervise.sh" "$runtime" < /dev/null > /dev/null 2>&1 &
}

# System V's init passes the new runlevel; OpenRC says that the machine goes down.
shuts_down() {
  case ${RUNLEVEL:-} in 0 | 6) return 0 ;; esac
  [ "${RC_GOINGDOWN:-}" = YES ]
}

stop() {
  runs supervisor.pid "$here/supervise.sh" || return 0
  # The result does not matter, and the command has its own deadline.
  shuts_down && "$(cat runtime)" covey.js vacate --config agent.json < /dev/null
  kill -TERM "$pid"
  waited=0
  while runs supervisor.pid "$here/supervise.sh"; do
    [ "$waited" -lt "$stop_within" ] || fail "the agent did not stop within $stop_within s"
    sleep 1
    waited=$((waited + 1))
  done
}

case ${1:-} in
  start) start ;;
  stop) stop ;;
  # 3: LSB's "not running".
  status) runs supervisor.pid "$here/supervise.sh" || exit 3 ;;
  *) fail "usage: boot.sh start|stop|status" ;;
esac
