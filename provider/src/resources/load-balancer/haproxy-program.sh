# shellcheck shell=sh disable=SC2317,SC2329 # A trap calls `soft_stop`.
# The program of an instance. It runs HAProxy, and takes over the listening sockets of its
# predecessor on the node (haproxy -x). The predecessor finishes its open requests and ends, so no
# client is turned away. The image must have sh, awk, perl and HAProxy, as Docker's own image does.
#
# USR1 stops listening, and ends after the last connection. That may take hours (`hard-stop-after`)
# while the direct successor listens. Without a successor, or once that one was replaced too, it
# takes at most HAPROXY_DRAIN_MS. TERM ends at once.
set -eu
. ./open-request-log.sh
. ./take-routes.sh
hand_over=/run/hand-over/covey-haproxy.$(printf %s "$HOST/$COVEY_SERVICE" | md5sum | cut -c1-32)
work=/run/covey-haproxy
export COVEY_ADMIN_SOCKET="$hand_over/${COVEY_TASK_ID##*.}.sock" COVEY_STATE_FILE="$work/state"

mkdir -p "$work"
# shellcheck disable=SC2174 # Only the last directory is ours.
mkdir -p -m 700 "$hand_over"
. ./config-parts.sh
print_config >"$work/haproxy.cfg"
echo 1 >"$COVEY_STATE_FILE"
export COVEY_LUA_FILE="$work/domains.lua"
printf %s "$(cat ./domains.lua)" >"$COVEY_LUA_FILE"
# A node may get its address later, so the kernel's ability decides.
if [ -e /proc/net/if_inet6 ]; then export COVEY_IPV6=1; fi
ln -sf "$COVEY_ADMIN_SOCKET" "$ADMIN_LINK"

cd "$SECRETS" 2>/dev/null || cd "$work"
set -- -f "$work/haproxy.cfg"
if [ -f "$USERS" ]; then set -- "$@" -f "$PWD/$USERS"; fi
if [ -f "$THUMBPRINT" ]; then export "COVEY_ACME_THUMBPRINT=$(cat "$THUMBPRINT")"; fi
if [ -f "$CERTIFICATE" ]; then export COVEY_CERTIFICATE="crt $PWD/$CERTIFICATE"; fi

ask() { perl -e "$(cat ./ask.pl)" "$@"; }
has_found_all() { awk "$(cat ./has-found-all.awk)" "$1"; }

# Runs the configuration without its listeners until every backend has found all its servers in DNS,
# at most for 3 s. Otherwise the first requests would be answered with 503.
warm_up() {
  # This socket is not in the shared directory, because it has no listeners to hand over.
  COVEY_WARM_UP=1 COVEY_ADMIN_SOCKET="$work/warm.sock" haproxy -db "$@" &
  warm=$!
  tenths=0
  while [ "$tenths" -lt 30 ] && kill -0 "$warm" 2>/dev/null; do
    if ask "$work/warm.sock" "show servers state" >"$work/found" && has_found_all "$work/found"; then break; fi
    sleep 0.1
    tenths=$((tenths + 1))
  done
  if [ -s "$work/found" ]; then mv "$work/found" "$COVEY_STATE_FILE"; fi
  kill "$warm" 2>/dev/null || true
  wait "$warm" || true
}

# Finds the instance that still listens. A socket that does not answer was left by a killed one.
find_predecessor() {
  predecessor=
  for socket in "$hand_over"/*.sock; do
    [ -S "$socket" ] || continue
    if ! ask "$socket" "show info" >"$work/info"; then
      rm -f "$socket"
    elif grep -q '^Stopping: 0' "$work/info"; then
      predecessor=$socket
    fi
  done
}

if serves_domains; then set -- "$@" -f "$ROUTES/$ROUTES_BACKENDS"; fi
take_routes "$@"
haproxy -c -q "$@"
warm_up "$@"
take_routes "$@"
find_predecessor
if [ -n "$predecessor" ]; then
  echo "covey: takes over from $predecessor"
  set -- "$@" -x "$predecessor"
fi
# HAProxy closes its own socket when it stops listening. Through a master process, the agent can still
# ask which requests it is finishing.
haproxy -W -db -S "$MASTER_SOCKET,mode,600" "$@" &
child=$!

# Succeeds while the next instance after this one listens. Sockets are as old as their instances.
is_succeeded() {
  newer=0 listens=''
  for socket in "$hand_over"/*.sock; do
    # shellcheck disable=SC3013 # dash and BusyBox have -nt.
    [ "$socket" -nt "$COVEY_ADMIN_SOCKET" ] || continue
    newer=$((newer + 1))
    if ask "$socket" "show info" 2>/dev/null | grep -q '^Stopping: 0'; then listens=1; fi
  done
  [ "$newer" = 1 ] && [ -n "$listens" ]
}

drain() {
  while is_succeeded; do sleep 2; done
  sleep "$((HAPROXY_DRAIN_MS / 1000 + 1))"
  kill -TERM "$child" 2>/dev/null || true
}

draining=
soft_stop() {
  kill -USR1 "$child"
  if [ -z "$draining" ]; then
    drain &
    draining=$!
  fi
}
trap soft_stop USR1
trap 'kill -TERM "$child"' TERM INT
status=0
# A signal interrupts the wait.
while kill -0 "$child" 2>/dev/null; do
  status=0
  wait "$child" || status=$?
done
if [ -n "$draining" ]; then kill "$draining" 2>/dev/null || true; fi
rm -f "$COVEY_ADMIN_SOCKET"
rmdir "$hand_over" 2>/dev/null || true
exit "$status"
