# shellcheck shell=sh
# The body of a node's script in /etc/init.d for OpenRC. BOOT is the path of its boot.sh.
depend() {
  use net
  after localmount net docker
}

start() {
  ebegin "Starting Covey node $NODE"
  /bin/sh "$BOOT" start
  eend $?
}

stop() {
  ebegin "Stopping Covey node $NODE"
  /bin/sh "$BOOT" stop
  eend $?
}

status() {
  /bin/sh "$BOOT" status
}
