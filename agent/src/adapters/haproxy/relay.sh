# shellcheck shell=sh
exec perl -e "$(cat ./relay.pl)" "$@"
