#!/bin/sh
# Fills /debs with what the recipe of Covey's PostgreSQL installs. Debian 13 has version 17, and Debian's
# testing release has 18 and the Patroni of PostgreSQL's own repository.
set -eu
export DEBIAN_FRONTEND=noninteractive

mirror=$(awk '$1 == "deb" { print $2; exit }' /etc/apt/sources.list)
# The index of testing expires after a week, and a mirror may lag. Its signature is still checked.
echo "deb [check-valid-until=no] $mirror forky main" >/etc/apt/sources.list.d/testing.list
printf 'Package: *\nPin: release n=forky\nPin-Priority: 100\n' >/etc/apt/preferences.d/testing
apt-get update --option Acquire::Languages=none
mkdir -p /debs/partial /debs/none
apt-get install --yes --download-only --no-install-recommends --option Dir::Cache::Archives=/debs \
  ca-certificates tzdata-legacy locales/forky postgresql-common/forky python3-consul patroni/forky postgresql-17 \
  postgresql-17-pgvector postgresql-18/forky postgresql-18-pgvector/forky postgresql-client-common/forky libpq5/forky

# Version 16 is conda-forge's. Its package also answers for what no test starts.
mkdir -p /sixteen/DEBIAN /sixteen/usr/lib/postgresql
ln -s /opt/conda /sixteen/usr/lib/postgresql/16
cat >/sixteen/DEBIAN/control <<'END'
Package: postgresql-16
Version: 16
Architecture: all
Maintainer: Covey
Provides: postgresql-14, postgresql-15, postgresql-14-pgvector, postgresql-15-pgvector, postgresql-16-pgvector
Description: PostgreSQL 16 from conda-forge
END
dpkg-deb -Zzstd -z1 --build /sixteen /debs/postgresql-16.deb

apt-get install --yes --no-install-recommends apt-utils
cd /debs
apt-ftparchive packages . >Packages
echo "deb [trusted=yes] file:/debs ./" >sources.list
