#!/bin/bash
# Prints the rack of each address that Hadoop passes. A DataNode shows its rack in its own /conf.
port=$(cat "$(dirname "$0")/datanode-web-port")

for address in "$@"; do
  rack=$(curl --silent --fail --noproxy '*' --connect-timeout 1 --max-time 5 \
    "http://$address:$port/conf?name=covey.rack" | sed -n 's/.*<value>\(.*\)<\/value>.*/\1/p')
  if [ -n "$rack" ]; then
    [ -z "${RACK_SEEN:-}" ] || touch "$RACK_SEEN"
    echo "/$rack"
  elif [ -z "${RACK_SEEN:-}" ]; then
    echo /default-rack
  elif [ -e "$RACK_SEEN" ]; then
    # A NameNode, which sets RACK_SEEN, also asks for its clients, and keeps each answer. If a DataNode
    # starts there later, this rack has another depth than the others, so the NameNode asks again.
    echo /no/datanode
  else
    # The first DataNode decides the depth. A NameNode does not keep a failure.
    exit 1
  fi
done
