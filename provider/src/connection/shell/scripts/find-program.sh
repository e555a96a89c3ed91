# shellcheck shell=sh
# Arguments: NAME. Also searches the administrator's directories, which not every user's PATH has.
IFS=:
set -f
for directory in $PATH:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin; do
  case $directory in /*) ;; *) continue ;; esac
  if [ -f "$directory/$1" ] && [ -x "$directory/$1" ]; then printf %s "$directory/$1"; exit; fi
done
exit "$MISSING"
