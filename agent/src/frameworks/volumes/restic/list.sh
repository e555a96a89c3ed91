# shellcheck shell=sh disable=SC2154 # `opens` sets `errors`.
# Lists the volume's backups. The last line tells the reader that the list is whole.
#
# COVEY_MAY_LACK: a repository that does not exist yet has no backups.
if ! opens; then
  # Restic has an exit code for this only from 0.17 on. A wrong key or bucket "does not exist" too.
  case ${COVEY_MAY_LACK:+$errors} in
    *"repository does not exist"* | *"specified key does not exist"* | *"file does not exist"* | \
      *"<config/> does not exist"* | *"config: no such file"*) echo "backups 0" && exit ;;
  esac
  fail 70 "The repository does not open."
fi
read_backups
with_sizes </tmp/backups >/tmp/sized
show </tmp/sized
echo "backups $(grep -c . /tmp/sized || true)"
