# shellcheck shell=sh
# Backs up /data, reads the backup back, and forgets old backups of the same data.
#
# KEEP: how many backups with files stay.
# COVEY_HAD_BACKUP: a run has succeeded with this repository.
# COVEY_RESTORED: the data came from a backup.
# COVEY_FORCE: the operator accepts a new repository and an empty copy.
# COVEY_SOURCE_MEMBER, COVEY_SOURCE_NODE: where the files come from.
# COVEY_LOG: the volume archives a log. "whole": the archive must continue the last backup's. "any": it need not.
# COVEY_NO_PRUNE: a drill reads the repository, so the next run forgets the old backups.
# COVEY_EXTRA: a restore has asked for this backup, so it forgets none and does not count for KEEP.
: "${COVEY_EXTRA:=}" "${COVEY_HAD_BACKUP:=}" "${COVEY_RESTORED:=}" "${COVEY_FORCE:=}" "${COVEY_LOG:=}" "${COVEY_NO_PRUNE:=}"
# The snapshot was taken before this container started.
snapshot_by=$(($(date +%s) + 1))
force="'${COVEY_FORCE_COMMAND:-covey volumes backup $VOLUME --force}'"

. ./upload.sh

expects_backups() {
  [ -n "$COVEY_HAD_BACKUP" ] && [ -z "$COVEY_FORCE" ]
}

if ! opens; then
  if expects_backups; then
    fail 71 "The repository held backups of '$VOLUME' and does not open. Bring it back, or begin a new one with $force."
  fi
  probe init || fail 70 "The repository neither opens nor can be created."
  echo "That is no fault: the repository did not exist yet, and this run has created it."
fi
read_backups
if expects_backups && [ ! -s /tmp/backups ]; then
  fail 71 "The repository has lost all backups of '$VOLUME'. Bring them back, or go on with $force."
fi

backups_of "$COVEY_DATA" >/tmp/own
others=$(awk -v data="$COVEY_DATA" "$COLUMN_NAMES"'$DATA != data' /tmp/backups | grep -c . || true)
# After an upgrade, the previous backup is one without an identity.
if [ -s /tmp/own ] || [ -z "$COVEY_HAD_BACKUP" ]; then cat /tmp/own; else backups_of -; fi |
  sed -n 1p | with_sizes >/tmp/previous
awk "$COLUMN_NAMES"'{ print $NUMBER, $FILES, $MEMBER, $NODE, $ANEW }' /tmp/previous >/tmp/last
read -r last_number last_files last_member last_node anew </tmp/last || anew=$others
if [ "${last_number:--}" = - ]; then last_number=0; fi
# Data that began empty beside other backups is marked, so that no restore takes it for their sequel.
case $anew in
  0 | -) anew= ;;
  *) if [ -n "$COVEY_RESTORED" ]; then anew=; else anew=,anew-1; fi ;;
esac

size=$(find /data ! -type d ! -type s -exec stat -c '%A %s' {} + |
  awk '/^-/ { bytes += $2 } END { printf "%.0f %.0f\n", NR, bytes }')
files=${size% *}
if [ "$files" = 0 ] && [ "${last_files:-0}" != 0 ]; then
  # A program may empty its volume, as a spool does. Another copy may never have got the files.
  # Covey 0.2.0 noted no source.
  case $last_member/$last_node in
    -/- | "${COVEY_SOURCE_MEMBER:-0}/${COVEY_SOURCE_NODE:--}") ;;
    *) [ -n "$COVEY_FORCE" ] ||
      fail 72 "The volume is empty here, but its last backup has $last_files files from member $last_member on node $last_node. Restore it, or accept this with $force." ;;
  esac
  echo "The volume has become empty. Its backups with files are kept, and the newest has $last_files."
fi

lacks_log() {
  if [ "$COVEY_LOG" = whole ]; then fail 80 "$1 Another member may have the whole log."; fi
  echo "$1 No restore reaches the time of the missing log."
}

log=
stretch=${COVEY_LOG:+$(stretch_in manifest "${COVEY_TURN:-}")}
if [ -n "$stretch" ]; then
  log=,log-${snapshot_by}_$stretch
  line=$(echo "$stretch" | awk -F _ "$COLUMN_NAMES"'{ print $LINE }')
  first=$(echo "$stretch" | awk -F _ "$COLUMN_NAMES"'{ print $FIRST }')
  reached=$(awk -v line="$line" "$COLUMN_NAMES"'split($STRETCH, part, "_") == PART_COUNT && part[LINE] == line {
    print part[LAST]
    exit
  }' /tmp/own)
  if [ -n "$reached" ] && [ "$first" -gt $((reached + 1)) ]; then
    lacks_log "The archive begins with segment $first, but that of the last backup ends with $reached."
  fi
elif [ -n "$COVEY_LOG" ]; then
  lacks_log "The archive has no manifest."
fi

source="member-${COVEY_SOURCE_MEMBER:-0},node-${COVEY_SOURCE_NODE:-}"
more=$anew$log${COVEY_LOG:+$(tails_tag)}${COVEY_EXTRA:+,extra}
upload /data "verified,number-$((last_number + 1)),files-$files,bytes-${size#* },$source$more"

backups_of "$COVEY_DATA" /tmp/rows |
  awk -v room=$((files > 0 ? KEEP - 1 : KEEP)) "$COLUMN_NAMES""$(cat ./spent.awk)" |
  cat - /tmp/unverified >/tmp/spent
if [ -s /tmp/spent ] && [ -z "$COVEY_NO_PRUNE$COVEY_EXTRA" ]; then
  # shellcheck disable=SC2046 # Each id is one argument.
  locking forget --quiet --prune $(cat /tmp/spent)
fi

read_backups
show </tmp/backups
if [ "$others" != 0 ]; then
  echo "The repository also has $others backups of '$VOLUME' with other data, or from Covey 0.2.0. They are never pruned: '${COVEY_LIST_COMMAND:-covey volumes backups $VOLUME}' lists them."
fi
