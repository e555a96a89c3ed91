#!/bin/sh
# Prints a lab host's load and free space, and the ends of the logs of its node and its containers.
cat /proc/loadavg
df -h /var/lib/covey
find /var/lib/covey -maxdepth 4 -name '*.log' -exec tail -v -n 200 {} +
for one in $(docker ps --all --format '{{.Names}}'); do
  echo "--- $one"
  docker logs --tail 200 "$one" 2>&1
done
