#!/bin/sh
# gather.sh PACKAGE...: fills /debs with these packages, so that a recipe can install them without a network.
set -eu
export DEBIAN_FRONTEND=noninteractive

apt-get update --option Acquire::Languages=none
mkdir -p /debs/partial /debs/none
apt-get install --yes --download-only --no-install-recommends --option Dir::Cache::Archives=/debs \
  "$@"

apt-get install --yes --no-install-recommends apt-utils
cd /debs
apt-ftparchive packages . >Packages
echo "deb [trusted=yes] file:/debs ./" >sources.list
