# shellcheck shell=sh
# Arguments: PATH... Prints a line for each file: its sum, or nothing. sha256sum reads standard
# input, because it escapes odd names.
. ./gone.sh
for file; do
  if gone "$file"; then echo; else sum=$(sha256sum < "$file") || exit 1; echo "${sum%% *}"; fi
done
