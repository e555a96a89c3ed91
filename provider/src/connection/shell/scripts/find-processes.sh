# shellcheck shell=sh
# Arguments: BOUNDARY TEXT. Each answer begins with the process' number and a NUL. BusyBox' grep
# stops at the first NUL, so there the script reads each command line by itself.
if grep --version 2> /dev/null | grep -q GNU; then
  files=$(grep -slF -e "$2" /proc/[0-9]*/cmdline)
else
  files=
  for file in /proc/[0-9]*/cmdline; do
    case $( (tr '\0' '\n' < "$file") 2> /dev/null) in *"$2"*) files="$files $file" ;; esac
  done
fi
for file in $files; do
  pid=${file%/cmdline}
  printf '%s\0' "${pid#/proc/}"
  cat "$file" 2> /dev/null
  printf %s "$1"
done
