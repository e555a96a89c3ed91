# shellcheck shell=sh
# Fills /data from a backup. It fails if there is none with files, so that nothing starts empty by mistake.
#
# BACKUP: an id, or "latest".
# COVEY_OWN_DATA: the volume's node or cluster is gone, so "latest" means the data that the volume had.
: "${BACKUP:?}"

opens || fail 70 "The repository does not open."
if [ "$BACKUP" = latest ]; then
  read_backups
  with_sizes </tmp/backups >/tmp/sized
  show </tmp/sized
  backup=$(awk -v own="$COVEY_DATA" -v only_own="${COVEY_OWN_DATA:-}" "$(cat ./latest.awk)" /tmp/sized)
  if [ ! -s /tmp/sized ]; then fail 74 "The repository has no backup of '$VOLUME'."; fi
  if [ -z "$backup" ]; then fail 75 "All backups of '$VOLUME' are empty."; fi
  if [ "$backup" = ambiguous ]; then
    fail 76 "These backups of '$VOLUME' hold different data, so 'latest' is ambiguous. Name one by its id."
  fi
else
  backup=$BACKUP
  restic cat snapshot --no-lock "$backup" >/dev/null || fail 74 "The repository has no backup $backup."
  size=$(measure "$backup")
  if [ "${size% *}" = 0 ]; then fail 75 "Backup $backup is empty."; fi
fi

set --
options=$(restic restore --help)
case $options in
  *--sparse*) set -- --sparse ;;
  *) echo "This restic writes the holes of sparse files as zeros. Restic 0.15 keeps them." ;;
esac
# The label belongs to the node, and a container may not set it.
case $options in *--exclude-xattr*) set -- "$@" --exclude-xattr security.selinux ;; esac

find /data -mindepth 1 -maxdepth 1 -exec rm -rf {} +
restic restore --no-lock --verify --target / "$@" "$backup"
sync -f /data
echo "Restored backup $backup."
