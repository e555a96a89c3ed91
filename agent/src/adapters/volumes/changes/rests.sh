# shellcheck shell=sh
# Arguments: WORK FOLDER SINCE MARK. Succeeds if the folder is as its last scan has listed it. It has not changed
# between the two listings then, so the files that were sent meanwhile are of one moment.
cd "$1" || exit
. ./lists.sh
[ ! -s changing ]
list "$2" "$3" "$4" >next
sort -z -o next next
cmp -s last next
: >added
: >changed
