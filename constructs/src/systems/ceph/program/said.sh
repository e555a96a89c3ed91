#!/bin/sh
# Passes on the report $1 of the container's main process: its first line is the exit code.
file=/run/ceph/said-$1
if [ ! -e "$file" ]; then
  [ "$1" = ready ] || exit 0
  echo "it is starting"
  exit 1
fi
{
  read -r code
  cat
  exit "$code"
} <"$file"
