# shellcheck shell=sh
# Arguments: BOUNDARY. Prints the machine's addresses, its TCP sockets and its UDP sockets.
(
  . ./addresses.sh
) || exit 1
for protocol in tcp udp; do
  printf %s "$1"
  cat "/proc/net/$protocol" || exit 1
  [ ! -e "/proc/net/${protocol}6" ] || cat "/proc/net/${protocol}6"
done
