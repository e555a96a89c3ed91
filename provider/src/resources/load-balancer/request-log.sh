# shellcheck shell=sh
# A request log that fails starts again, and HAProxy serves on meanwhile.
export LOGGED SOCKET FAILURES BOUNDS_MS
until perl -e "$(cat ./request-log.pl)"; do sleep 1; done
