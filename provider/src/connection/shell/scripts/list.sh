# shellcheck shell=sh
# Arguments: PATH. Prints the names in the directory, each with a NUL at its end.
. ./gone.sh
gone "$1" && exit "$MISSING"
cd "$1" || exit 1
[ -r . ] || { echo "$1: Permission denied" >&2; exit 1; }
for name in * .[!.]* ..?*; do
  if [ -e "$name" ] || [ -L "$name" ]; then printf '%s\0' "$name"; fi
done
