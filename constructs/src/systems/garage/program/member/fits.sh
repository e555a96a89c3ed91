#!/bin/sh
# Refuses a plan whose number of members, the argument, is not that of this member's data.
[ "$1" != "$MEMBERS" ] || exit 0
echo "Garage '$COVEY_SERVICE' has members: $MEMBERS, and cannot change the number of its copies to $1." \
  "To move its data, stop the uploads and run 'covey run backup-$COVEY_SERVICE'." \
  "Then give it another name, with members: $1 and restoreFrom: { volume: \"$COVEY_SERVICE\" }."
exit 1
