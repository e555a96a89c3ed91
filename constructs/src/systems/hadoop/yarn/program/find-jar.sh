#!/bin/bash
# Takes the arguments of submit.sh, whose first is one of Hadoop's own jars. If the image has
# another version of Hadoop than the jar's name says, submits the same jar of that version.
shopt -s extglob nullglob

jar=$1
if [[ ! -e $jar && $jar =~ ^(.*-)[0-9]+\.[0-9]+\.[0-9]+([^/]*\.jar)$ ]]; then
  for jar in "${BASH_REMATCH[1]}"+([0-9.])"${BASH_REMATCH[2]}"; do
    echo "covey: the image has no $1, so this run submits $jar" >&2
    break
  done
fi
exec bash "${0%/*}/submit.sh" "$jar" "${@:2}"
