# shellcheck shell=sh
# Arguments: WORK LISTING. After the cut: writes the lists for the standby's node, and keeps the listing as
# the next round's base. Prints two amounts: all files, and those that the cut has set aside.
cd "$1" || exit
. ./lists.sh
amount next
amount added
gone last next >removed
added base next
gone base next >replaced
cut -z -d ' ' -f 4- added >expected
sync next
mv next "$2"
