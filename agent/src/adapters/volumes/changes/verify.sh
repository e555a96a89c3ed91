# shellcheck shell=sh
# Arguments: WORK FOLDER. Prints the first entry of 'expected' that the folder lacks, or has with another
# kind, size or time.
cd "$1" || exit
. ./lists.sh
list "$2" 0 '' >step-1
cut -z -d ' ' -f 4- step-1 >found
sort -z -o found found
sort -z -o expected expected
comm -z -23 expected found >step-1
head -z -n 1 step-1 | cut -z -d ' ' -f 4- | tr -d '\0'
