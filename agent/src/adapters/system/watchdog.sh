# shellcheck shell=sh
# Kills its parent when that stops writing lines to it, and ends with its input. File descriptor 3 is
# the log. Argument: the seconds of one wait for a line. Exit code 1: `timeout` does not work.
# It counts waits and not time, so a machine that was suspended or frozen as a whole has missed only one.
wait_s=$1
points=0
waits=0
while [ "$points" -lt 12 ]; do
  # Only some shells have `read -t`.
  timeout "$wait_s" sh -c 'read -r _'
  case $? in
    0) points=0 waits=0 && continue ;;
    # The time is up: GNU's code, and BusyBox's.
    124 | 143) waits=$((waits + 1)) ;;
    125 | 126 | 127) exit 1 ;;
    *) exit 0 ;;
  esac
  read -r stat < "/proc/$PPID/stat"
  state=${stat##*) }
  state=${state%% *}
  case $state in
    # It computes, or waits for a processor or the disk. It may be merely slow, so it gets four times as long.
    R | D) points=$((points + 1)) ;;
    *) points=$((points + 4)) ;;
  esac
done
# The log comes second, because it may be what hangs.
kill -KILL "$PPID"
printf '%s watchdog: killed process %s, which hung in state %s and missed its heartbeat %s times\n' \
  "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$PPID" "$state" "$waits" >&3
