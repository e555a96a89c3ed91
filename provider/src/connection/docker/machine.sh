# shellcheck shell=sh disable=SC2317,SC2329 # A trap calls `stop`.
# Arguments: DATA_DIR SOCKET. The program of a node's container, below Docker's init, which reaps
# processes. It runs the node's engine and, after a restart of the container, the node's supervisor.
# A dead engine is started again while tasks keep running (`--live-restore`). TERM shuts the node
# down in order: the tasks move to other nodes, then the agent stops, the remaining tasks, and the
# engine.
data=$1
socket=$2
delay_max=30
short_life=10
vacate_within=30
task_grace=5
agent_grace=8
engine=
sleeper=
stopping=

say() { printf '%s machine: %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$1"; }

. ./open-cgroups.sh

engine_answers() { docker -H "unix://$socket" version > /dev/null 2>&1; }

# Runs once, after the container has started. A node that is installed later is started by its installation.
start_node() {
  until [ -S "$socket" ] && engine_answers; do sleep 0.2; done
  if [ "$1" = installed ]; then
    say "starting the node in $data"
    setsid sh "$data/supervise.sh" "$(cat "$data/runtime")" < /dev/null > /dev/null 2>&1 &
  fi
  : > "$READY_FILE"
  printf '%s %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$READY_LINE"
}

# The result does not matter: without an agent or a cluster there is nothing to wait for.
vacate_node() {
  [ -f "$data/covey.js" ] && [ -f "$data/runtime" ] || return 0
  (cd "$data" && timeout $((vacate_within + 5)) "$(cat runtime)" covey.js vacate --deadline "$vacate_within" --config agent.json) < /dev/null
}

stop_node() {
  pid=$(cut -d' ' -f1 "$data/supervisor.pid" 2>/dev/null)
  [ -n "$pid" ] || return 0
  kill -TERM "$pid" 2>/dev/null || return 0
  waited=0
  while kill -0 "$pid" 2>/dev/null && [ "$waited" -lt $((agent_grace * 5)) ]; do
    sleep 0.2
    waited=$((waited + 1))
  done
}

stop_tasks() {
  running=$(timeout 5 docker -H "unix://$socket" ps -q 2>/dev/null)
  # shellcheck disable=SC2086 # Each id is one argument.
  [ -z "$running" ] || timeout 10 docker -H "unix://$socket" stop -t "$task_grace" $running > /dev/null 2>&1
}

stop() {
  [ -z "$stopping" ] || return 0
  stopping=yes
  [ -z "$sleeper" ] || kill "$sleeper" 2>/dev/null
  say "stopping"
  vacate_node
  stop_node
  stop_tasks
  [ -z "$engine" ] || kill -TERM "$engine" 2>/dev/null
}

trap stop TERM INT
rm -f "$READY_FILE"
open_cgroups
installed=no
[ -f "$data/supervise.sh" ] && [ -f "$data/runtime" ] && installed=installed
start_node "$installed" &
delay=1

while [ -z "$stopping" ]; do
  begun=$(date +%s)
  rm -f /var/run/docker.pid
  dockerd -H "unix://$socket" --data-root "$ENGINE_ROOT" --live-restore &
  engine=$!
  while :; do
    wait "$engine"
    code=$?
    kill -0 "$engine" 2>/dev/null || break
  done
  engine=
  [ -z "$stopping" ] || break
  [ $(($(date +%s) - begun)) -lt "$short_life" ] || delay=1
  say "dockerd ended with code $code and is started again in $delay s"
  sleep "$delay" &
  sleeper=$!
  wait "$sleeper"
  sleeper=
  delay=$((delay * 2))
  [ "$delay" -le "$delay_max" ] || delay=$delay_max
done
exit 0
