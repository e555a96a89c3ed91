# shellcheck shell=sh
# Arguments: PATH BYTES. Prints the end of the file.
. ./gone.sh
gone "$1" && exit "$MISSING"
tail -c "$2" < "$1"
