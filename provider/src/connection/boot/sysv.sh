# shellcheck shell=sh
# The body of a node's script in /etc/init.d for System V. BOOT is the path of its boot.sh.
# 5: LSB's "not installed".
[ -f "$BOOT" ] || exit 5
case ${1:-} in
  start | stop | status) exec /bin/sh "$BOOT" "$1" ;;
  restart | force-reload) /bin/sh "$BOOT" stop && exec /bin/sh "$BOOT" start ;;
  *) echo "Usage: $0 {start|stop|restart|force-reload|status}" >&2; exit 2 ;;
esac
