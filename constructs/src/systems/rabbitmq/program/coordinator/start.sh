#!/bin/sh
set -eu

# Erlang reads the cookie only from the home folder, and the coordinator has no volume.
export HOME=/tmp
ln -s /run/secrets/cookie "$HOME/.erlang.cookie"
exec escript /program/coordinator/coordinator.erl
