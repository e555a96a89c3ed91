#!/bin/sh
# Stands in for reboot and poweroff in a host of the lab, which shares the machine's kernel.
# It only leaves its name for power-switch.ts, and ends the caller's SSH connection as a shutdown does.
if [ "$(id -u)" != 0 ]; then
  echo "${0##*/}: must be superuser." >&2
  exit 1
fi
echo "${0##*/}" >/run/lab-power
pid=$PPID
while [ "$pid" -gt 1 ]; do
  case $(cat "/proc/$pid/comm") in sshd*)
    kill -KILL "$pid"
    break
    ;;
  esac
  pid=$(awk '/^PPid:/ { print $2 }' "/proc/$pid/status")
done
