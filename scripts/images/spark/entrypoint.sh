#!/bin/bash
# The official entrypoint executes its arguments, unless the first is a role on Kubernetes.
case "$1" in
  driver | executor)
    echo "'$1' is a role on Kubernetes, which this image leaves out; use the official image" >&2
    exit 1
    ;;
esac
exec "$@"
