#!/bin/bash
# Runs one line as a user types it. The folder and the exported variables last until the next line.
set -e
# shellcheck disable=SC1091
[ ! -f "$HOME/.session" ] || . "$HOME/.session"
eval "$1"
# A line in a second terminal may read the file meanwhile.
{ export -p; printf 'cd %q\n' "$PWD"; } >"$HOME/.session.$$"
mv "$HOME/.session.$$" "$HOME/.session"
