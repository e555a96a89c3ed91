# shellcheck shell=bash
# Asks YARN's daemons over HTTP, because each of Hadoop's commands would start a JVM.
set -o pipefail

# Takes a URL, and more options of curl.
request() {
  curl --silent --fail --noproxy '*' --connect-timeout 2 --max-time 8 \
    --header 'Accept: application/json' --header 'Content-Type: application/json' "$@"
}

# These two take a path of the REST API. The history server runs beside the active ResourceManager.
ask_cluster() { request "http://$YARN_ACTIVE:$YARN_WEB_PORT/ws/v1/cluster/$1" "${@:2}"; }
ask_history() { request "http://$YARN_ACTIVE:$YARN_HISTORY_PORT/ws/v1/history/$1" "${@:2}"; }

# Prints the status of HTTP: 200 if this ResourceManager is active, and 405 if it stands by.
own_role() { request --output /dev/null --write-out '%{http_code}' "http://$HOST:$YARN_WEB_PORT/isActive"; }

ask_node() { request "http://$HOST:$PORT_WEB/ws/v1/node/$1"; }
