#!/bin/sh
# A plan runs this text in a member. It fails if the prop $1 would ignore its value $2 for the data.
have=$(cat /data/postgres/PG_VERSION) || exit 0
if [ "$have" -gt "$2" ]; then
  echo "$1 is $2, but the data has PostgreSQL $have, and no deploy goes back. Write $1: $have, or see 'Undo an upgrade' in docs/systems/postgres-versions.md."
  exit 1
fi
if [ "$have" -lt "$2" ] && [ "$1" = version ]; then
  echo "version is $2, but the data has PostgreSQL $have, and version applies only to a new database. To upgrade the data, write upgradeTo: $2 in its place. To stay, write version: $have."
  exit 1
fi
