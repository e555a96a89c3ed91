#!/bin/bash
# Runs one line as a user types it. The folder and the exported variables last until the next line.
set -e
# shellcheck disable=SC1091
[ ! -f "$HOME/.session" ] || . "$HOME/.session"
eval "$1"
{ export -p; printf 'cd %q\n' "$PWD"; } >"$HOME/.session"
