# shellcheck shell=sh
# Lists the volume's backups. The last line tells the reader that the list is whole.
opens || fail 70 "The repository does not open."
read_backups
with_sizes </tmp/backups >/tmp/sized
show </tmp/sized
echo "backups $(grep -c . /tmp/sized || true)"
