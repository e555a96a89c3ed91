#!/bin/sh
# Appends numbered lines to a volume, and tells the witness of each once it is synced.
# It counts in memory, so a second writer would repeat a number.
set -e
read -r mark </proc/sys/kernel/random/uuid
writer=${mark%%-*}
: >>/data/lines
number=$(busybox wc -l </data/lines)
httpd -p 80 -h /data
while :; do
  next=$((number + 1))
  # A line of 16 bytes lies in one block, so a full disk cannot cut it.
  if printf '%06d %s\n' "$next" "$writer" >>/data/lines; then
    number=$next
    busybox sync /data/lines /data
    busybox timeout 1 wget -q -O /dev/null "$WITNESS/synced?number=$number&writer=$writer" || true
  fi
  sleep 0.5
done
