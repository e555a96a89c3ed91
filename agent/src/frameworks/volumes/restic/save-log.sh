# shellcheck shell=sh
# Stores only the tail of a member's archive. That needs no server, so it works when a mistake has filled
# the volume. The result is no backup: it only lets a replay of earlier backups go further.
. ./upload.sh

opens || fail 70 "The repository does not open."
tails=$(tails_tag)
if [ -z "$tails" ]; then
  echo "The archive has no log after the last backup."
  exit 0
fi
read_backups
# It must sort after the backup that it continues, and BusyBox's sort may turn equal numbers around.
number=$(backups_of "$COVEY_DATA" | awk "$COLUMN_NAMES"'NR == 1 { print $NUMBER }')
upload /data/archive "only-log,number-$((${number:-0} + 1))$tails"
echo "The log after the last backup is stored."
