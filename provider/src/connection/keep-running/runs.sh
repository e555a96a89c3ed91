# shellcheck shell=sh
# runs FILE WORD: whether the process that the file records as `PID START` runs, and WORD is a word
# of its command line. Sets `pid`. START is field 22 of /proc/PID/stat, and tells a later process
# with the same number apart. After a reboot both numbers may match by chance, hence the word.
runs() {
  [ -r "$1" ] || return 1
  read -r pid since < "$1" || return 1
  case $pid in '' | *[!0-9]*) return 1 ;; esac
  [ "$(sed 's/^.*) //' "/proc/$pid/stat" 2>/dev/null | cut -d' ' -f20)" = "$since" ] || return 1
  tr '\0' '\n' < "/proc/$pid/cmdline" 2>/dev/null | grep -qxF -e "$2"
}
