# shellcheck shell=sh
# What backup.sh and save-log.sh share.

# Runs restic, and waits while the repository is locked. Restic calls a lock stale if its process on
# this host has ended, or after 30 minutes; the three attempts of a run wait longer than that.
# --retry-lock would not remove a lock that becomes stale meanwhile.
locking() {
  deadline=$(($(date +%s) + ${COVEY_LOCK_SECONDS:-660}))
  pause=0
  while :; do
    rm -f /tmp/done
    { { restic "$@" 2>&1 >&3 && : >/tmp/done; } | tee /tmp/errors >&2; } 3>&1
    if [ -f /tmp/done ]; then return 0; fi
    if ! grep -q 'repository is already locked' /tmp/errors; then return 1; fi
    if [ "$pause" -gt 0 ] && [ "$(date +%s)" -ge "$deadline" ]; then
      fail 73 "Another process holds a lock on the repository. If none runs, use 'restic unlock --remove-all'."
    fi
    sleep "$pause"
    pause=$((pause < 30 ? pause * 2 + 1 : 30))
    restic unlock >&2 || true
    if [ "$1" = tag ]; then break_own_locks; fi
  done
}

# An attempt whose server has died leaves a shared lock, which would hold up each backup and each restore to a
# time for 30 minutes. Tags do not harm an attempt that is only cut off. Pruning would, so this run leaves that out.
break_own_locks() {
  locks=$(restic list locks --no-lock --quiet) && [ -n "$COVEY_DATA" ] && [ -n "$locks" ] || return 0
  for lock in $locks; do
    restic cat lock "$lock" --no-lock --quiet | tr -d ' \n' |
      grep -q "\"exclusive\":false.*\"hostname\":\"covey-$COVEY_DATA" || return 0
  done
  echo "An earlier attempt has left a lock, so this one removes it and prunes nothing." >&2
  # shellcheck disable=SC2034 # backup.sh reads it.
  COVEY_NO_PRUNE=1
  restic unlock --remove-all >&2 || true
}

# upload FOLDER TAGS. The backup gets the tags only when it has been read back.
upload() {
  # A master of Covey 0.2.0 gives no identity. Such a run forgets nothing.
  identity=${COVEY_DATA:+,data-$COVEY_DATA}
  run="run-$COVEY_RUN-$COVEY_ATTEMPT$identity"
  locking backup --host "$VOLUME" --tag "unverified,$run" --force "$1"
  read_back tar || { echo "Reading the backup again, as a zip archive." && read_back zip; }
  locking tag --host "$VOLUME" --tag "$run" --set "$2$identity"
}

# Restic checks each blob against its hash. Tar is faster than zip, but refuses some extended attributes.
read_back() {
  locking dump --no-cache --archive "$1" --host "$VOLUME" --tag "$run" latest /data >/dev/null
}

# Prints the backups of this data, newest first. Their numbers order them, because clocks jump.
backups_of() {
  awk -v data="$1" \
    "$COLUMN_NAMES"'$DATA == data { rows[++count] = $NUMBER " " $0 } END { while (count) print rows[count--] }' \
    "${2:-/tmp/backups}" | sort -s -k 1,1nr | cut -d ' ' -f 2-
}

# stretch_in FILE [TURN [END]]. Prints the stretch that this file of the archive describes, in the form of
# columns.awk, or nothing. docs/systems/own-system.md describes the files.
#
# A turn lasts from one restore to the next. It is part of the log's name, because after a restore the same
# segments go on with other commits. END is the time at which the turn has ended.
stretch_in() {
  grep -Esx '[0-9a-z-]+ [0-9]+ [0-9]+ [0-9]+(\.[0-9]+)?' "/data/archive/$1" |
    awk -v turn="${2:+-$2}" -v end="${3:-}" "$COLUMN_NAMES"'NR == 1 {
      print $LINE turn "_" $FIRST "_" $LAST "_" (end != "" && end + 0 < $UNTIL + 0 ? end : $UNTIL)
    }'
}

# Prints the archive's other stretches as a tag, or nothing.
#
# COVEY_TURN: the present turn. COVEY_FORMER_TURN, COVEY_FORMER_END: the last one of data that has come back.
tails_tag() {
  {
    stretch_in tail "${COVEY_TURN:-}"
    for file in ${COVEY_FORMER_END:+manifest tail}; do
      stretch_in "$file" "${COVEY_FORMER_TURN:-}" "$COVEY_FORMER_END"
    done
  } | awk '{ printf "%s%s", NR == 1 ? ",tails-" : "+", $0 }'
}
