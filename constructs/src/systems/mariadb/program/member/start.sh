#!/bin/sh
# Starts the member, and founds its data if the volume has none.
set -eu

# shellcheck source-path=SCRIPTDIR source=server.sh
. /program/server.sh
# shellcheck source-path=SCRIPTDIR source=../logins.sh
. /program/logins.sh

load_zones() { mariadb-tzinfo-to-sql /usr/share/zoneinfo 2>/dev/null | mariadb mysql; }

empty_scratch
[ -d "$data" ] || found_data
refuse_other_series

# Without these tables, CONVERT_TZ gives NULL for a zone's name. They follow the image's rules.
zones=$(cksum </usr/share/zoneinfo/tzdata.zi)
if [ "$zones" != "$(cat "$data/covey-zones" 2>/dev/null)" ]; then
  with_lone_server load_zones
  echo "$zones" >"$data/covey-zones"
fi

# The server runs this before it lets anybody in, so a restore brings no earlier password back.
login=$(logins)
{
  echo "CREATE OR REPLACE USER root@'%' $login;"
  cat /program/init.sql
} >/tmp/init.sql

# shellcheck disable=SC2086 # It is a list of words.
exec mariadbd $options --socket=/tmp/mariadb.sock --init-file=/tmp/init.sql --bind-address="$HOST" --port="$MYSQL_TCP_PORT"
