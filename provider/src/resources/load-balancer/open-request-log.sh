# shellcheck shell=sh
# Starts the request log, and leaves its input open as descriptor 3, which HAProxy inherits. Other
# processes inherit it too, so a last line tells the log that HAProxy has ended.
if [ -n "${HAPROXY_REQUEST_LOG:-}" ]; then
  records=/run/covey-requests
  [ -p "$records" ] || mkfifo -m 600 "$records"
  sh -c "$HAPROXY_REQUEST_LOG" <"$records" &
  request_log=$!
  exec 3>"$records"
  trap '! echo end >&3 || wait "$request_log"' EXIT
fi
