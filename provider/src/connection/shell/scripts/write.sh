# shellcheck shell=sh
# Arguments: PATH MODE TEMPORARY BYTES FILTER. A broken connection looks like the end of the input,
# so the script compares the length with the announced one. A machine that cannot flush one file
# flushes all.
umask 077
set -C
: > "$3" || exit 1
set +C
trap 'rm -f "$3"' EXIT
if [ "$5" = gunzip ]; then gunzip -c > "$3"; else cat > "$3"; fi || exit 1
bytes=$(wc -c < "$3") && bytes=$((bytes))
[ "$bytes" -eq "$4" ] || { echo "only $bytes of $4 bytes arrived" >&2; exit 1; }
chmod "$2" "$3" || exit 1
sync "$3" 2> /dev/null || sync
mv -f "$3" "$1" || exit 1
trap - EXIT
# The new name is durable only when its folder is.
sync "${3%/*}/" 2> /dev/null || sync
