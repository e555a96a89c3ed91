import { certificateSecrets, secretsDirectory } from "@covey/agent/contract";
import { usersSecret, variables } from "./balancing";

/**
 * The program of an instance. It runs HAProxy with the configuration in HAPROXY_CONFIG and takes
 * over the listening sockets of its
 * predecessor on the node. The predecessor finishes its open requests and ends, so no client is
 * turned away. The image must have sh, awk,
 * perl and HAProxy, as Docker's own image does.
 *
 * 1. Warm up: run the configuration without its listeners until every backend has found all its
 * servers in DNS, at most for 3 s.
 *    Without this step the first requests would be answered 503.
 * 2. Listen, with the servers that were found and the predecessor's sockets (haproxy -x).
 *
 * USR1 stops listening and ends after the last connection. That may take hours (`hard-stop-after`)
 * while the direct successor listens.
 * Without a successor, or once that one was replaced too, it takes at most HAPROXY_DRAIN_MS. TERM
 * ends at once.
 */
export const haproxyProgram = `set -eu
hand_over=/run/hand-over/covey-haproxy.$(printf %s "$HOST/$COVEY_SERVICE" | md5sum | cut -c1-32)
work=/run/covey-haproxy
export COVEY_ADMIN_SOCKET="$hand_over/\${COVEY_TASK_ID##*.}.sock" COVEY_STATE_FILE="$work/state"

mkdir -p "$work"
mkdir -p -m 700 "$hand_over"
printf '%s\\n' "$HAPROXY_CONFIG" >"$work/haproxy.cfg"
echo 1 >"$COVEY_STATE_FILE"

cd ${secretsDirectory} 2>/dev/null || cd "$work"
files="-f $work/haproxy.cfg"
if [ -f ${usersSecret} ]; then files="$files -f $PWD/${usersSecret}"; fi
if [ -f ${certificateSecrets.thumbprint} ]; then export ${variables.thumbprint}="$(cat ${certificateSecrets.thumbprint})"; fi
if [ -f ${certificateSecrets.certificate} ]; then export ${variables.issued}="crt $PWD/${certificateSecrets.certificate}"; fi

ask() { # SOCKET COMMAND
  perl -MIO::Socket::UNIX -e 'alarm 2; my ($path, $command) = @ARGV;
    my $socket = IO::Socket::UNIX->new(Peer => $path) or exit 1;
    print $socket "$command\\n"; $socket->flush; print while <$socket>' "$1" "$2"
}

# Fields 2, 5 and 18 of a line are a backend, the address of one of its servers and the name that DNS has given for it, '-'
# where there is none yet. Names come all at once, their addresses one after the other.
has_found_all() {
  awk 'NF > 17 && !/^#/ { all[$2]; if ($5 != "-") found[$2]; else if ($18 != "-") missing = 1 }
    END { for (name in all) if (!(name in found)) missing = 1; exit missing }' "$1"
}

warm_up() {
  # Not in the shared directory: it has no listeners to hand over.
  COVEY_WARM_UP=1 COVEY_ADMIN_SOCKET="$work/warm.sock" haproxy -db $files &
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

# The one that still listens; what nobody listens on any more was left by one that was killed.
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

haproxy -c -q $files
warm_up
find_predecessor
if [ -n "$predecessor" ]; then
  echo "covey: takes over from $predecessor"
  haproxy -db $files -x "$predecessor" &
else
  haproxy -db $files &
fi
child=$!

# The next one after this listens. Sockets are as old as their instances.
is_succeeded() {
  newer=0 listens=
  for socket in "$hand_over"/*.sock; do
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
`;

/**
 * The program for a configuration in several variables (config-parts.ts). The shell's printf
 * accepts any length; a program's argument has a limit.
 */
export function haproxyProgramFor(parts: readonly string[]): string {
  const whole = parts.map((name) => `$${name}`).join("");
  return haproxyProgram.replace('"$HAPROXY_CONFIG"', () => `"${whole}"`);
}
