# shellcheck shell=sh
# Tries what the agent does for encryption, and prints the results as NAME=VALUE. It must run in
# namespaces of its own (network, mounts and processes), with which all that it makes ends.
. ./common.sh
has ip || exit 0
ip -4 rule add ipproto 17 dport 9 lookup 9 protocol kernel
# An old kernel accepts the rule and ignores the port.
ip -4 rule show | grep -q 'dport 9' || echo lacks=rules

ip link add covey-trial type wireguard && exit
if ! ip tuntap add covey-tun mode tun; then
  echo lacks=tun
elif ! has wireguard-go; then
  echo missing=wireguard-go
# wireguard-go puts its socket there.
elif mount -n -t tmpfs tmpfs /var/run; then
  wireguard-go covey-trial >&2 || echo lacks=start
fi
