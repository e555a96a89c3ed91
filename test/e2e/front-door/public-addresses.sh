#!/bin/sh
# Gives a host of the lab its public addresses at each boot, before its agent starts. The host hN has
# the number N in two ranges that are reserved for documentation.
set -eu
number=$(hostname | tr -cd 0-9)
ip address replace "203.0.113.$number/24" dev eth0
ip address replace "2001:db8::$number/64" dev eth0 nodad
