# shellcheck shell=sh
# Arguments: WORK FOLDER SINCE MARK. Lists a folder that stands still, and writes the paths that have changed
# since the last scan. Tasks may be paused, so it does nothing else.
cd "$1" || exit
. ./lists.sh
list "$2" "$3" "$4" >next
sort -z -o next next
added last next
paths added
