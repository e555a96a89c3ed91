#!/bin/sh
# Gives the owner of the database DATABASE what superusers have created in it.
set -eu

# shellcheck source-path=SCRIPTDIR source=primary.sh
. /program/primary.sh
# Nothing would repeat these commits after a failover.
PGOPTIONS="$PGOPTIONS -c synchronous_commit=on"
primary="$primary dbname=$DATABASE"

run_on_primary /program/take-over.sql --set ON_ERROR_STOP=on
echo "covey: what the superuser has created in the database belongs to '$DATABASE'"
