# shellcheck shell=sh
# Fails while a port is full. HAProxy's own socket does not count against the limits of the ports.
perl -e "$(cat ./ask.pl)" "$ADMIN_LINK" "show stat -1 1 -1" | awk -F, "$(cat ./has-room.awk)"
