#!/bin/sh
# Installs HAProxy from the Debian release $1, with the owners and programs of the official image.
set -eu
export DEBIAN_FRONTEND=noninteractive

mirror=$(awk '$1 == "deb" { print $2; exit }' /etc/apt/sources.list)
echo "deb $mirror $1 main" >/etc/apt/sources.list.d/haproxy.list
apt-get update --option Acquire::Languages=none
# The official image has no ps, and only the core of Perl. usrmerge would keep the rest of Perl.
apt-get install --yes --purge --autoremove usr-is-merged/bookworm usrmerge- perl- procps-
apt-get install --yes --no-install-recommends --target-release "$1" haproxy dash mawk perl-base coreutils
apt-get clean
rm -rf /var/lib/apt/lists/* /etc/haproxy /var/lib/haproxy

# The package refuses a user that exists with this number.
groupmod --gid 99 haproxy
usermod --uid 99 haproxy
install --directory --owner haproxy --group haproxy /var/lib/haproxy
