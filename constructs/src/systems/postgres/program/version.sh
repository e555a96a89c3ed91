#!/bin/sh
# Prints the version of this member's PostgreSQL. Fails if it is older than the argument of the same
# major version, unless ALLOW_OLD_VERSION is set, or if the program names another major version.
set -u

# A member without data runs no server yet.
major=$(cat /data/postgres/PG_VERSION 2>/dev/null) || exit 0
running=$("/usr/lib/postgresql/$major/bin/postgres" --version 2>/dev/null | cut -d ' ' -f 3)
[ -n "$running" ] || exit 0

if [ -z "${UPGRADES-}" ] && [ "${MAJOR_VERSION:-$major}" != "$major" ]; then
  echo "version is $MAJOR_VERSION, but the data has PostgreSQL $major: give addPostgres version: $major, or upgradeTo in its place, and deploy"
  exit 1
fi

[ -z "${ALLOW_OLD_VERSION-}" ] || set --
for mended; do
  [ "${mended%.*}" = "$major" ] || continue
  [ "$(printf '%s\n' "$mended" "$running" | sort -V | head -n 1)" != "$mended" ] || break
  remedy="give addPostgres minorVersion: \"$mended\", and deploy"
  [ -z "${COVEY_POSTGRES-}" ] || remedy="run 'COVEY_REBUILD=1 npx cdktf deploy'"
  echo "PostgreSQL $running lacks the security fixes of $mended: $remedy. To accept the risk instead, set allowOldVersion: true"
  exit 1
done
echo "PostgreSQL $running"
