#!/bin/sh
# Installs HAProxy from Debian, with the owners and programs of the official image.
set -eu
export DEBIAN_FRONTEND=noninteractive

apt-get update --option Acquire::Languages=none
# The official image has no ps, and only the core of Perl. Debian 12's usrmerge would keep the rest of Perl.
if dpkg -s usrmerge >/dev/null 2>&1; then apt-get install --yes --purge --autoremove usr-is-merged usrmerge- perl- procps-; fi
apt-get install --yes --no-install-recommends haproxy ca-certificates
apt-get clean
rm -rf /var/lib/apt/lists/* /etc/haproxy /var/lib/haproxy

# The package refuses a user that exists with this number.
groupmod --gid 99 haproxy
usermod --uid 99 haproxy
install --directory --owner haproxy --group haproxy /var/lib/haproxy
