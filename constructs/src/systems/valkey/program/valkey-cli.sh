#!/bin/sh
# Comes before the image's valkey-cli on PATH, and logs in to this member's server with all rights.
REDISCLI_AUTH=$(cat /run/secrets/members) exec /usr/local/bin/valkey-cli -s /tmp/valkey.sock --user covey "$@"
