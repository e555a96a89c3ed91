#!/bin/sh
# OpenSSH finds its files by /etc/passwd and ignores HOME, so a test's user would change root's.
# A later -f takes the place of this one.
exec /usr/bin/ssh-keygen -f "$HOME/.ssh/known_hosts" "$@"
