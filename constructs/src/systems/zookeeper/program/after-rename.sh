#!/bin/sh
# Gives the servers in a member's stored lists their new names in DNS. The lists keep their versions,
# so all members agree as before. A surplus member may have missed a rename, so any name is replaced.
set -eu

for list in /data/conf/zoo.cfg.dynamic*; do
  [ -f "$list" ] || continue
  lines=$(sed -E "s/[^=;]+(--[0-9]+\.service\.consul:)/$ENSEMBLE\1/g" "$list")
  [ "$lines" != "$(cat "$list")" ] || continue
  echo "$lines" >/data/conf/renamed
  chown --reference="$list" /data/conf/renamed
  # A power cut must leave the old list or the new one.
  sync /data/conf/renamed
  mv /data/conf/renamed "$list"
done
sync /data
