# shellcheck shell=sh
# A listing has a line for each entry of a volume: INODE CTIME KIB KIND SIZE MTIME PATH. Lines end with a
# zero byte. Each step writes a file, because a pipe would hide a failure such as a full disk.
set -eu
export TMPDIR="$PWD"
# Without a zone, find looks at /etc/localtime for each file, and takes three times as long.
export TZ=UTC0

# list FOLDER SINCE MARK. An entry that has changed after SINCE may change again and keep its time. It gets
# the MARK, so that its line differs from that of any other listing.
list() (
  cd "$1"
  find . -ignore_readdir_race \( -newerct "@$2" -printf "%i %C@+$3 " -o -printf '%i %C@ ' \) \
    -printf '%k ' \( -type f -printf 'f %s %Ts' -o -printf '%y - -' \) -printf ' %p\0'
)

# Only a list without a match lets grep end with 1.
lines() {
  grep -az "$@" || [ $? = 1 ]
}

# added OLD NEW writes the new and changed lines to 'added', with all other names of their files.
added() {
  comm -z -13 "$1" "$2" >step-1
  cut -z -d ' ' -f 1 step-1 >step-2
  uniq -z step-2 step-1
  join -z -t ' ' step-1 "$2" >added
}

# paths LINES writes their paths to 'changed'. rsync would take the root's name for all of its entries.
paths() {
  cut -z -d ' ' -f 7- "$1" >step-1
  lines -vx '\.' step-1 >changed
}

# gone OLD NEW prints the paths that are gone or have changed, except folders that stay. It needs 'added'.
gone() {
  comm -z -23 "$1" "$2" >step-1
  cut -z -d ' ' -f 4,7- step-1 >step-2
  sort -z -o step-2 step-2
  cut -z -d ' ' -f 4,7- added >step-1
  lines '^d' step-1 >step-3
  sort -z -o step-3 step-3
  comm -z -23 step-2 step-3 >step-1
  cut -z -c 3- step-1
}

# Prints the number of files, and their KiB.
amount() {
  cut -z -d ' ' -f 3,4 "$1" | tr '\0' '\n' | awk '$2 != "d" { n++; kib += $1 } END { printf "%.0f %.0f\n", n, kib }'
}
