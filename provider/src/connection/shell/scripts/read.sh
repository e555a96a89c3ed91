# shellcheck shell=sh
# Arguments: BOUNDARY PATH... Prints each file, the boundary, and y or n: whether the file exists.
. ./gone.sh
boundary=$1
shift
for file; do
  found=y
  if gone "$file"; then found=n; elif ! cat "$file" 2> /dev/null; then
    # A process may end while its /proc file is read: then the file does not exist.
    if gone "$file"; then found=n; else case $file in /proc/*) found=n ;; *) cat "$file" > /dev/null; exit 1 ;; esac; fi
  fi
  printf '%s%s' "$boundary" "$found"
done
