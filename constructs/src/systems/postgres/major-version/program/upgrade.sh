#!/bin/sh
# Asks the primary for the upgrade to the version $2 or for its undo, as $1 says, and waits for the end.
# The members have no door for orders, so the superuser's session starts their program.
set -u

# The dot keeps line breaks at the password's end.
PGPASSWORD=$(cat /run/secrets/postgres-password && echo .)
export PGPASSWORD="${PGPASSWORD%.}" PGOPTIONS="-c synchronous_commit=local -c statement_timeout=0"
primary="dbname=postgres target_session_attrs=read-write connect_timeout=3 keepalives_idle=5 keepalives_interval=2"
step="python3 -B /program/upgrade.py $1 $2 $(cat /proc/sys/kernel/random/uuid)"

said=
while :; do
  last=$said
  said=$(psql -qAtXw -v ON_ERROR_STOP=1 -v step="$step" "$primary" 2>/dev/null <<'SQL'
create temporary table said (answer json);
copy said from program :'step' (format csv, quote e'\x01', delimiter e'\x02');
select answer #>> '{}' from said;
SQL
  ) || said="waits: the primary does not answer, as is usual while the data is converted"
  [ "$said" = "$last" ] || echo "$said"
  case $said in
    done:*) exit 0 ;;
    failed:*) exit 1 ;;
  esac
  sleep 2
done
