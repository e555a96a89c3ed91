#!/bin/sh
# Says what the database DATABASE has lost since keep.sh set it up. It mends nothing: a person may be
# loading a dump, and an empty database would hide the loss.
set -u

[ -e /dev/shm/ready ] || exit 0
# shellcheck source-path=SCRIPTDIR source=primary.sh
. /program/primary.sh

# Without a primary there is no output, and the members report that.
fault=$(run_on_primary /program/check.sql --tuples-only --no-align 2>/dev/null)
[ -n "$fault" ] || exit 0
echo "database '$DATABASE' $fault: 'covey restart $COVEY_SERVICE' sets it up again, but brings back no data"
exit 2
