# shellcheck shell=sh
exec perl -e "$(cat ./reports.pl)" "$1"
