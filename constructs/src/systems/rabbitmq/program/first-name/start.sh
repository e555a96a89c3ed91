#!/bin/sh
# start.sh COMMAND...: starts a broker or the coordinator of a renamed cluster. RabbitMQ cannot rename
# its nodes, whose names contain hosts of the cluster's first name, $BROKERS. So Erlang finds those
# hosts in a file, which follows the DNS of the present name.
set -u

# A member that is missing from DNS keeps no address, because another member may come to that node.
write_hosts() {
  for member in $(seq 0 $((MEMBERS_MOST - 1))); do
    getent ahostsv4 "$PRESENT_NAME--$member.service.consul" |
      sed -n "s/ *STREAM.*/ $BROKERS--$member.service.consul/p"
  done >/tmp/hosts.new
  cmp -s /tmp/hosts.new /tmp/hosts || mv /tmp/hosts.new /tmp/hosts
}

write_hosts
while sleep 3; do write_hosts; done &
exec "$@"
