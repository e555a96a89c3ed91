#!/bin/sh
# Arguments: PRIVATE_ADDRESS. cloud-init runs this at each boot, after it has read the metadata service
# and before Docker starts. That service tells the server's host key to whoever asks.
# A routing rule needs no package, and also stops tasks on the host's network and the builds of images.
address=$1

has_address() {
  ip -4 -o address show | grep -qF " $address/"
}

# systemd-networkd removes the rules of other programs, except those with the kernel's mark.
close() {
  ip -4 rule add priority 100 to 169.254.169.254 prohibit protocol kernel
  [ ! -d /proc/sys/net/ipv6 ] || ip -6 rule add priority 100 to fe80::a9fe:a9fe prohibit protocol kernel
}

if has_address; then
  close
else
  # Hetzner attaches the private network during the first boot, and its images may ask the service for it.
  (
    until has_address; do sleep 1; done
    close
  ) </dev/null >/dev/null 2>&1 &
fi
