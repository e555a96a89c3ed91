# shellcheck shell=sh
# Ways to run the server on the volume.

data=/data/mariadb
# Sorts and changes of large tables need more room than memory has.
scratch=/data/tmp
options="--defaults-file=/program/server.cnf --datadir=$data --tmpdir=$scratch --pid-file=/tmp/mariadb.pid"

# Such as 11.8.
series=$(mariadbd --version 2>/dev/null | sed -E 's/.* Ver ([0-9]+\.[0-9]+)\..*/\1/')

empty_scratch() {
  rm -rf "$scratch"
  mkdir -m 700 "$scratch"
}

# The folder gets its name last, so that a power cut leaves no half-founded data.
found_data() {
  new=$data.new
  rm -rf "$new"
  mkdir -m 700 "$new"
  if ! mariadb-install-db --defaults-file=/program/server.cnf --datadir="$new" --tmpdir="$scratch" \
    --skip-test-db --skip-name-resolve --auth-root-socket-user=mysql >/dev/null; then
    echo "covey: MariaDB cannot found its data, for the reason above" >&2
    return 1
  fi
  echo "$series" >"$new/covey-series"
  sync --file-system "$new"
  mv "$new" "$data"
  sync /data
}

# Another series would change the data, and then no deploy could go back.
refuse_other_series() {
  found=$(cat "$data/covey-series")
  [ "$found" != "$series" ] || return 0
  echo "covey: the data is of MariaDB $found, but the image has $series. Go back to an image with $found. For $series, add a second MariaDB, and load a dump of each database" >&2
  return 1
}

refuse_unless_copy() {
  if [ ! -d "$data" ]; then
    echo "covey: the backup has no data of MariaDB" >&2
    return 1
  fi
  empty_scratch
  refuse_other_series
}

# Runs a command beside a server that no client reaches, and that runs no events.
with_lone_server() (
  # It has a socket of its own, so that the member does not count as ready meanwhile.
  export MARIADB_HOME=/program/lone
  # shellcheck disable=SC2086 # It is a list of words.
  mariadbd $options --socket=/tmp/lone.sock --skip-networking --skip-ssl --event-scheduler=OFF &
  until mariadb-admin ping >/dev/null 2>&1; do
    if ! kill -0 $! 2>/dev/null; then
      echo "covey: MariaDB does not start, for the reason above" >&2
      return 1
    fi
    sleep 0.2
  done
  code=0
  "$@" || code=$?
  kill $! 2>/dev/null || :
  wait $! || code=$?
  return $code
)
