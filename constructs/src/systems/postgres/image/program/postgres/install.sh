#!/bin/sh
# Installs Patroni, and PostgreSQL with pgvector in each of VERSIONS, with the day's security fixes.
# Fails unless that gives MINOR_VERSION or a later one of its major version.
set -eu
export DEBIAN_FRONTEND=noninteractive

get() { apt-get --yes --no-install-recommends --option Dpkg::Options::=--force-confold "$@"; }
# Without this, apt would go on with Debian's packages alone, and miss most versions.
update() { apt-get update --error-on=any; }

# A fixed number spares the data a change of its owner.
groupadd --gid 999 postgres
useradd --uid 999 --gid 999 --home-dir /var/lib/postgresql postgres
mkdir -p /etc/postgresql-common
echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.conf

update
get upgrade
# Debian's postgresql-common has the key of PostgreSQL's own repository.
get install ca-certificates locales postgresql-common
cp /recipe/pgdg.sources /etc/apt/sources.list.d/
update
# Clients still name zones such as US/Eastern and Asia/Calcutta.
set -- patroni python3-consul tzdata-legacy "postgresql-${VERSIONS%%.*}"
for version in ${VERSIONS:?}; do
  # The repository may drop a version after its end of life, and that must not stop the builds for all others.
  if apt-cache show "postgresql-${version%.*}" >/dev/null; then
    set -- "$@" "postgresql-${version%.*}" "postgresql-${version%.*}-pgvector"
  fi
done
get install "$@"

echo "en_US.UTF-8 UTF-8" >/etc/locale.gen
locale-gen
apt-get clean
rm -rf /var/lib/apt/lists/*

[ -n "${MINOR_VERSION-}" ] || exit 0
found=$("/usr/lib/postgresql/${MINOR_VERSION%.*}/bin/postgres" --version | cut -d ' ' -f 3)
dpkg --compare-versions "$found" ge "$MINOR_VERSION" || {
  echo "covey: minorVersion is '$MINOR_VERSION', but the image has only '$found' of that version. Remove minorVersion" >&2
  exit 1
}
