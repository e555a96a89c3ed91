# shellcheck shell=sh
serves_domains() { [ -n "${HAPROXY_ROUTE_OPTIONS:-}" ]; }

# Takes the newest files that the node's agent has left for the domains of services, and waits if
# there are none yet. Its arguments are HAProxy's. The agent then follows up by the runtime API.
take_routes() {
  serves_domains || return 0
  until mv "$ROUTES.new" "$ROUTES.taken" 2>/dev/null; do
    [ ! -d "$ROUTES" ] || return 0
    sleep 0.05
  done
  rm -rf "$ROUTES"
  mv "$ROUTES.taken" "$ROUTES"
  # An agent of 0.5.0 leaves neither.
  touch "$ROUTES/$ROUTES_PATHS" "$ROUTES/$ROUTES_SETTINGS"
  # A certificate that HAProxy refuses must not keep it from serving the other domains.
  until said=$(haproxy -c "$@" 2>&1); do
    bad=$(echo "$said" | grep -o -m1 "$ROUTES/[0-9a-z]*[.]pem" | head -1)
    echo "$said" >&2
    grep -q "^$bad " "$ROUTES/$ROUTES_CERTIFICATES" || exit 1
    sed -i "\#^$bad #d" "$ROUTES/$ROUTES_CERTIFICATES"
  done
}
