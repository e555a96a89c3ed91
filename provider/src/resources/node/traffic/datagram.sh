# shellcheck shell=sh
# Arguments: those of datagram.pl. A minimal system may lack Perl, and then the trial tells nothing.
exec perl -e "$(cat ./datagram.pl)" "$@"
