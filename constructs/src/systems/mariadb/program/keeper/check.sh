#!/bin/sh
# Says what the database DATABASE has lost since keep.sh set it up, or which tables a crash can damage.
# It mends nothing, because an empty database would hide the loss.
set -u

[ -e /dev/shm/ready ] || exit 0
# shellcheck source-path=SCRIPTDIR source=connect.sh
. /program/connect.sh

# Without a server there is no output, and the member reports that.
found=$(as_root --execute "$(cat /program/check.sql)" 2>/dev/null)
case $found in
  "") ;;
  lost:*)
    echo "database '$DATABASE' ${found#*:}: 'covey restart $COVEY_SERVICE' sets it up again, but brings back no data"
    exit 2
    ;;
  *)
    echo "database '$DATABASE' has tables in MyISAM, which a crash, a backup or a takeover can damage (${found#*:}): run 'ALTER TABLE NAME ENGINE=InnoDB' for each in 'covey exec -it $MEMBERS_SERVICE mariadb $DATABASE'"
    exit 1
    ;;
esac
