#!/bin/sh
# Gives the servers in a member's stored lists their new names in DNS. The lists keep their versions,
# so all members agree as before.
set -eu

for list in /data/conf/zoo.cfg.dynamic*; do
  grep -qs "[=;]$RENAMED_FROM--" "$list" || continue
  sed "s/\([=;]\)$RENAMED_FROM--/\1$ENSEMBLE--/g" "$list" >/data/conf/renamed
  chown --reference="$list" /data/conf/renamed
  # A power cut must leave the old list or the new one.
  sync /data/conf/renamed
  mv /data/conf/renamed "$list"
done
sync /data
