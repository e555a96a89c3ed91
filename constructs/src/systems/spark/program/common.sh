# shellcheck shell=bash
# All programs of Spark's containers begin with this file. They need only what the official image
# has: bash, coreutils, getent, grep, sed, pgrep, wget and java.
set -o pipefail

# The folder is in memory, because its files hold secrets. Spark has it on its class path.
folder=/dev/shm/spark

addresses() { getent ahostsv4 "$@" | cut -d ' ' -f 1 | sort -u; }

# Prints the page of JSON at $1, which is HOST:PORT/PATH, without its blanks. Takes more options of wget.
page() { wget --config="$folder/wgetrc" "${@:2}" -q -O - "http://$1" | tr -d ' \n'; }
