#!/bin/sh
set -eu
members=$(cat /run/secrets/members)
route() { echo "\"nats://member:$members@$COVEY_SERVICE--$1.service.consul:$ROUTE_PORT\""; }

# The data contains the names of server and cluster, so they do not follow the system's name.
cat >/tmp/nats.conf <<END
server_name: member-$COVEY_MEMBER
listen: "$HOST:$CLIENT_PORT"
http: "$HOST:$PORT_MONITOR"
authorization { user: app, password: "$(cat /run/secrets/password)" }
jetstream { store_dir: /data, max_file_store: ${COVEY_MEMBER_MIB}MB }
cluster {
  name: covey
  listen: "$HOST:$ROUTE_PORT"
  authorization { user: member, password: "$members" }
  routes: [$(route 0), $(route 1), $(route 2)]
}
END
exec nats-server --config /tmp/nats.conf
