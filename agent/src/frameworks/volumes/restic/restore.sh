# shellcheck shell=sh
# Fills /data from a backup. It fails if there is none with files, so that nothing starts empty by mistake.
#
# BACKUP: an id, or "latest".
# COVEY_OWN_DATA: the volume's node or cluster is gone, so "latest" means the data that the volume had.
# COVEY_NEWEST: a refresh copies the data that was backed up last, so "latest" is never ambiguous, and may be empty.
# COVEY_RESTORE_TIME, COVEY_RESTORE_SECONDS: in place of BACKUP. The last backup before that time is restored,
#   and the archives of the next ones go to /data/replay/1, /data/replay/2 and so on.
: "${BACKUP:=}" "${COVEY_RESTORE_TIME:=}"
sequels=

opens || fail 70 "The repository does not open."
if [ -n "$COVEY_RESTORE_TIME" ]; then
  read_backups
  chain=$(awk -v own="$COVEY_DATA" -v target="$COVEY_RESTORE_SECONDS" \
    "$COLUMN_NAMES""$(cat ./at-time.awk)" /tmp/backups)
  if [ -z "$chain" ]; then
    awk "$COLUMN_NAMES"'$REACH != "-" && !seen[$REACH]++ { printf "%.0f %.0f\n", $AS_OF, int($REACH) }' /tmp/backups |
      while read -r from until; do
        echo "The backups cover $(date -u -d "@$from" +%FT%TZ) to $(date -u -d "@$until" +%FT%TZ)."
      done
    fail 79 "No backup of '$VOLUME' covers $COVEY_RESTORE_TIME. For a later time than the last backup, back up first."
  fi
  if [ "$chain" = ambiguous ]; then
    fail 76 "Backups of '$VOLUME' with different data cover $COVEY_RESTORE_TIME. Name one by its id."
  fi
  backup=${chain%% *} sequels=${chain#* }
elif [ "$BACKUP" = latest ]; then
  read_backups
  with_sizes </tmp/backups >/tmp/sized
  show </tmp/sized
  backup=$(awk -v own="$COVEY_DATA" -v only_own="${COVEY_OWN_DATA:-}" -v newest="${COVEY_NEWEST:-}" \
    "$COLUMN_NAMES""$(cat ./latest.awk)" /tmp/sized)
  if [ ! -s /tmp/sized ]; then fail 74 "The repository has no backup of '$VOLUME'."; fi
  if [ -z "$backup" ] && [ -n "${COVEY_DRILL:-}" ]; then echo "All backups are empty, so the drill has no file to try." && exit; fi
  if [ -z "$backup" ] && [ -n "${COVEY_NEWEST:-}" ]; then echo "All backups are empty, and so is the copy." && exit; fi
  if [ -z "$backup" ]; then fail 75 "All backups of '$VOLUME' are empty."; fi
  if [ "$backup" = ambiguous ]; then
    fail 76 "These backups of '$VOLUME' hold different data, so 'latest' is ambiguous. Name one by its id."
  fi
else
  backup=$BACKUP
  found=$(restic cat snapshot --no-lock "$backup") || fail 74 "The repository has no backup $backup."
  case $found in *'"only-log"'*) fail 75 "Backup $backup has only a log." ;; esac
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
notes=.covey-restore-notes
: >/tmp/notes
# A link could lead to this job's secrets.
take_notes() { if [ -f "$1/$notes" ] && [ ! -L "$1/$notes" ]; then cat "$1/$notes" >>/tmp/notes; fi; }
take_notes /data
number=0
if [ -n "$sequels" ]; then rm -rf /data/archive /data/replay; fi
for sequel in $sequels; do
  number=$((number + 1))
  restic restore --no-lock --verify --target /data/replay/next --include /data/archive --include "/data/$notes" \
    "$@" "${sequel%%_*}"
  take_notes /data/replay/next/data
  mv /data/replay/next/data/archive "/data/replay/$number"
  # The replay may need another stretch than the one that ends with that backup.
  rm -f "/data/replay/$number/manifest"
  echo "${sequel#*_}" | tr _ ' ' >"/data/replay/$number/manifest"
  rm -rf /data/replay/next
done
sync -f /data
sort -u /tmp/notes | sed "s/^/note: /;20q"
echo "Restored backup $backup${sequels:+, and the archives of $number later ones}."
