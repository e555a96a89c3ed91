# shellcheck shell=sh
# Runs before backup.sh, restore.sh and list.sh. It needs only the tools of BusyBox.
#
# VOLUME, FORMER_VOLUMES: the volume's names, which restic stores as the host.
# COVEY_DATA: the identity of the volume's data. Each backup carries it in a tag.
set -eu
: "${VOLUME:?}" "${COVEY_DATA:=}" "${FORMER_VOLUMES:=}"

# Credentials become variables only here, so that the container's settings do not show them.
cd /run/secrets
export RESTIC_PASSWORD_FILE="$PWD/password" RESTIC_CACHE_DIR=/tmp/restic HOME=/root
for name in [A-Z]*; do
  if [ -f "$name" ]; then export "$name=$(cat "$name")"; fi
done
if [ -f SSH_KEY ]; then
  mkdir -p /root/.ssh
  (umask 077 && printf '%s\n' "${SSH_KEY:-}" | tr -d '\r' >/dev/shm/key)
  # The connection is idle while restic reads files that the repository has already.
  printf '%s\n' 'BatchMode yes' 'IdentityFile /dev/shm/key' "UserKnownHostsFile $PWD/SSH_KNOWN_HOSTS" \
    'ServerAliveInterval 30' 'ServerAliveCountMax 10' >/root/.ssh/config
fi

COLUMN_NAMES="$(cat ./columns.awk)"

# fail CODE MESSAGE. The master turns the code into a sentence: see backup-runs.ts.
fail() {
  echo "$2" >&2
  exit "$1"
}

# Runs restic with a deadline, because newer versions retry a wrong address for 15 minutes.
probe() {
  timeout -s KILL "${COVEY_PROBE_SECONDS:-60}" restic "$@"
}

# Takes no lock, because a stale lock would refuse it.
opens() {
  if errors=$(probe cat config --no-lock 2>&1 >/dev/null); then return 0; fi
  echo "$errors" >&2
  case $errors in *"wrong password"*) fail 77 "The password does not open the repository." ;; esac
  return 1
}

# Writes the rows of the volume's backups to /tmp/backups, oldest first, and the ids of this data's
# unverified ones to /tmp/unverified. /tmp/rows also has the snapshots that hold only a log. A backup belongs
# to the volume if it has one of its names, or the same data as a backup that has.
read_backups() {
  restic snapshots --no-lock --json >/tmp/snapshots
  : >/tmp/unverified
  awk -v names=" $VOLUME $FORMER_VOLUMES " -v own="$COVEY_DATA" \
    "$COLUMN_NAMES""$(cat ./backups.awk)" /tmp/snapshots >/tmp/rows
  awk "$COLUMN_NAMES""$(cat ./replays.awk)" /tmp/rows | awk "$COLUMN_NAMES"'$KIND != "log"' >/tmp/backups
}

# Prints the files and bytes of the backup with this id.
measure() {
  { restic ls --no-lock --json "$1" </dev/null || echo failed; } | awk "$(cat ./measure.awk)"
}

# Copies rows of backups, and adds the sizes that Covey 0.2.0 did not record.
with_sizes() {
  awk "$COLUMN_NAMES"'{ print $ID, $FILES, $0 }' | while read -r id files row; do
    if [ "$files" != - ]; then echo "$row" && continue; fi
    size=$(measure "$id") || exit 1
    echo "$row" |
      awk -v files="${size% *}" -v bytes="${size#* }" "$COLUMN_NAMES"'{ $FILES = files; $BYTES = bytes; print }'
  done
}

# Prints rows of backups for people, and for 'covey volumes backups'.
show() {
  awk "$COLUMN_NAMES"'{
    replays = $REACH == "-" ? "" : " replays=" $AS_OF ".." $REACH
    print "backup " $ID " time=" $TIME " volume=" $VOLUME " data=" $DATA " files=" $FILES " bytes=" $BYTES \
      " member=" $MEMBER " node=" $NODE replays
  }'
}
