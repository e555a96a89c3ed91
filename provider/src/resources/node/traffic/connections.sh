# shellcheck shell=sh
# Prints the connections that the kernel tracks, as /proc/net/nf_conntrack has them. Unlike a list of
# sockets, that includes UDP, Docker's published ports, and connections that have just ended.
[ ! -r /proc/net/nf_conntrack ] || exec cat /proc/net/nf_conntrack
exec perl -e "$(cat ./connections.pl)"
