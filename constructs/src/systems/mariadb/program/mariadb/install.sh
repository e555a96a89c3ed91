#!/bin/sh
# Installs Debian's MariaDB with the day's security fixes. Fails unless that gives VERSION or a later one.
set -eu
export DEBIAN_FRONTEND=noninteractive

get() { apt-get --yes --no-install-recommends "$@"; }

# The official image has the same number, so the data keeps its owner under both.
groupadd --gid 999 mysql
useradd --uid 999 --gid 999 --home-dir /nonexistent mysql

apt-get update --error-on=any
get upgrade
# The package mariadb-server would add Galera, and found a database in the image.
get install mariadb-server-core mariadb-client tzdata-legacy
apt-get clean
rm -rf /var/lib/apt/lists/*

found=$(dpkg-query --show --showformat '${source:Upstream-Version}' mariadb-server-core)
dpkg --compare-versions "$found" ge "${VERSION:?}" || {
  echo "covey: Debian's mirror has MariaDB $found, but Covey needs the fixes of $VERSION. Deploy again when the mirror is current" >&2
  exit 1
}
