# shellcheck shell=sh disable=SC2154 # `opens` sets `errors`.
# Lists the volume's backups. The last line tells the reader that the list is whole.
#
# COVEY_MAY_LACK: a repository that does not exist yet has no backups.
if ! opens; then
  # Restic has an exit code for this only from 0.17 on.
  case ${COVEY_MAY_LACK:+$errors} in *"not exist"* | *"no such file"*) echo "backups 0" && exit ;; esac
  fail 70 "The repository does not open."
fi
read_backups
with_sizes </tmp/backups >/tmp/sized
show </tmp/sized
echo "backups $(grep -c . /tmp/sized || true)"
