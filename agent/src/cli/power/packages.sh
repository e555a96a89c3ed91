# shellcheck shell=sh
# Runs as root on a node's machine. Arguments: download or install, and a word for this attempt.
# The first call begins the step. Each call prints "running" or "done", or fails with the step's last words.
#
# The step runs in a session of its own, because a lost connection must not stop dpkg or rpm half-way.
set -eu
umask 022
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin LC_ALL=C
state=/run/covey-update
log=/var/log/covey-update.log

mkdir -p "$state"
exec 9>"$state/lock"
flock -n 9 || exec echo running

if [ "$(cat "$state/attempt" 2>/dev/null)" = "$1 $2" ]; then
  [ ! -e "$state/done" ] || exec echo "done"
  tail -n 4 "$log" >&2
  echo "(see $log)" >&2
  exit 1
fi

rm -f "$state/done"
echo "$1 $2" >"$state/attempt"
# A service that a package starts must not inherit the lock.
# shellcheck disable=SC2016
setsid sh -c 'sh -c "$1" sh "$2" 9>&- && touch "$3"' sh "$(cat ./package-step.sh)" "$1" "$state/done" \
  </dev/null >>"$log" 2>&1 &
echo running
