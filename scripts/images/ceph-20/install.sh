#!/bin/sh
# Installs Ceph 20 of Debian unstable, because no release of Debian has a Ceph with keys of type aes256k.
set -eu
sed -i '/security\|updates/d; s/bookworm/sid/' /etc/apt/sources.list
apt-get update
# The package ceph-mon calls systemctl even where no systemd runs.
ln -s /bin/true /usr/local/bin/systemctl
# Debian does not provide for an upgrade that skips a release, so some files change their package unannounced.
DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
  -o Dpkg::Options::=--force-overwrite -o Dpkg::Options::=--force-unsafe-io -o DPkg::Path="$PATH" \
  ceph-mon ceph-mgr ceph-osd ceph-mds ceph-common ceph-fuse radosgw fuse3 kmod
apt-get clean
rm -rf /var/lib/apt/lists/*
