#!/bin/sh
# Upgrades each PostgreSQL of this image from the image's own package sources, and fails unless that
# gives the version $1 or a later one of its major version.
set -eu

wanted=$1
server=/usr/lib/postgresql/${wanted%.*}/bin/postgres
refuse() {
  echo "covey: minorVersion is '$wanted', but $1" >&2
  exit 1
}

[ -x "$server" ] ||
  refuse "the image has no PostgreSQL ${wanted%.*}. Name a version of one of these: $(cd /usr/lib/postgresql && echo *)"

# Spilo also has a source for TimescaleDB, whose failure does not matter here.
apt-get update || true
# Spilo has deleted these folders, and the packages put links into them.
mkdir -p /usr/share/man/man1 /usr/share/man/man3 /usr/share/man/man7
# Servers, clients, libpq and PostgreSQL's own languages. The extensions of others keep their
# versions, because a database may need the very library that it was created with.
dpkg-query --show --showformat '${db:Status-Status} ${source:Package} ${Package}\n' |
  sed -n 's/^installed postgresql-[0-9][0-9]* //p' |
  DEBIAN_FRONTEND=noninteractive xargs apt-get install --yes --only-upgrade --no-remove \
    --no-install-recommends --option Dpkg::Options::=--force-confold
apt-get clean
rm -rf /var/lib/apt/lists/* "$0"

found=$("$server" --version | cut -d ' ' -f 3)
dpkg --compare-versions "$found" ge "$wanted" ||
  refuse "the image's package sources give only $found. If apt could not reach them, as it would say above, deploy again. Otherwise set minorVersion to '$found', or choose another image"
echo "covey: the image has PostgreSQL $found"
