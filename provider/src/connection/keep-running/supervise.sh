#!/bin/sh
# shellcheck disable=SC2317,SC2329 # A trap calls `stop`.
# Arguments: RUNTIME. Keeps the agent of this directory running on a machine without systemd. TERM
# ends the agent, then the supervisor. An agent that exits with 0 is not restarted.
umask 077
here=$(dirname "$0")
cd "$here" || exit 1
runtime=$1
log=agent.log
log_bytes_max=10485760
delay_first=1
delay_max=30
short_life=10
child=
sleeper=
stopping=

write_pid() {
  start=$(sed 's/^.*) //' "/proc/$2/stat" 2>/dev/null | cut -d' ' -f20)
  printf '%s %s\n' "$2" "$start" > "$1.new" && mv -f "$1.new" "$1"
}

. ./runs.sh

# A directory has one supervisor, even if the machine's boot and an apply start it at the same
# moment: link(2) creates the process file, and only one of them succeeds.
claim() {
  write_pid "supervisor.pid.$$" $$
  tries=0
  until ln "supervisor.pid.$$" supervisor.pid 2>/dev/null; do
    if runs supervisor.pid "$here/supervise.sh"; then
      rm -f "supervisor.pid.$$"
      exit 0
    fi
    # Left by a supervisor that was killed, or from before the machine restarted.
    rm -f supervisor.pid
    tries=$((tries + 1))
    # Not every file system has links.
    [ "$tries" -lt 3 ] || break
  done
  mv -f "supervisor.pid.$$" supervisor.pid
}

say() {
  printf '%s supervisor: %s\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$1" >> "$log"
}

# Copies the log, because the agent holds it open and would keep writing to a renamed file.
cut_log() {
  bytes=$(wc -c < "$log" 2>/dev/null || echo 0)
  if [ "$bytes" -gt "$log_bytes_max" ]; then
    cp "$log" "$log.1" && : > "$log"
  fi
}

watch_log() {
  trap 'kill "$nap" 2>/dev/null; exit 0' TERM
  while kill -0 "$1" 2>/dev/null; do
    sleep 10 &
    nap=$!
    wait "$nap"
    cut_log
  done
}

stop() {
  stopping=yes
  [ -n "$child" ] && kill -TERM "$child" 2>/dev/null
  [ -n "$sleeper" ] && kill "$sleeper" 2>/dev/null
}

finish() {
  kill -TERM "$watcher" 2>/dev/null
  wait "$watcher" 2>/dev/null
  rm -f agent.pid watcher.pid supervisor.pid
  exit 0
}

trap stop TERM INT
trap '' HUP
claim
watch_log $$ < /dev/null > /dev/null 2>&1 &
watcher=$!
write_pid watcher.pid "$watcher"
delay=$delay_first

while [ -z "$stopping" ]; do
  begun=$(date +%s)
  # shellcheck disable=SC2086,SC2163 # Both variables are lists of words.
  (export $FRUGAL_SETTINGS && exec "$runtime" $FRUGAL_FLAGS covey.js agent --config agent.json) \
    < /dev/null >> "$log" 2>&1 &
  child=$!
  write_pid agent.pid "$child"
  # A trapped signal ends the wait before the agent has ended: wait again.
  [ -n "$stopping" ] && kill -TERM "$child" 2>/dev/null
  while :; do
    wait "$child"
    code=$?
    kill -0 "$child" 2>/dev/null || break
  done
  child=
  rm -f agent.pid
  if [ "$code" -eq 0 ]; then
    say "the agent ended"
    break
  fi
  [ -n "$stopping" ] && break
  if [ $(($(date +%s) - begun)) -lt "$short_life" ]; then
    wait_s=$delay
    delay=$((delay * 2))
    [ "$delay" -gt "$delay_max" ] && delay=$delay_max
  else
    wait_s=$delay_first
    delay=$delay_first
  fi
  say "the agent ended with code $code and is started again in $wait_s s"
  sleep "$wait_s" &
  sleeper=$!
  wait "$sleeper"
  sleeper=
done
finish
