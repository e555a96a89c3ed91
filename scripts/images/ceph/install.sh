#!/bin/sh
# Installs Ceph 18 of Debian 13, because Debian 12 has only Ceph 16.
set -eu
sed -i '/security\|updates/d; s/bookworm/trixie/' /etc/apt/sources.list
apt-get update
DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
  ceph-mon ceph-mgr ceph-osd ceph-mds ceph-common ceph-fuse radosgw fuse3 kmod
apt-get clean
rm -rf /var/lib/apt/lists/*
# Debian's manager loads no module with this import, which only the dashboard's passwords need.
sed -i '/^import bcrypt$/d' /usr/share/ceph/mgr/mgr_util.py
