# shellcheck shell=sh
# Arguments: WORK FOLDER SINCE MARK. Lists the folder while tasks write to it, and compares it with the
# listing 'last'. Prints the processor time, and for a changed folder three amounts: all files, the changed
# ones, and those that still change.
cd "$1" || exit
. ./lists.sh
# Entries vanish meanwhile. An entry that is left out counts as changed, and the cut tolerates no error.
list "$2" "$3" "$4" >next || true
sort -z -o next next
if cmp -s last next; then
  : >changed
  : >removed
  times
  exit
fi
times
added last next
gone last next >removed
lines -v '^[0-9]* [0-9.]*+' added >settled
lines '^[0-9]* [0-9.]*+' added >changing
paths settled
mv next last
amount last
amount added
amount changing
