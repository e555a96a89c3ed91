# shellcheck shell=sh
# Arguments: SOCKET. Joins the socket to standard input and output by a program that is installed.
[ -S "$1" ] || { echo "$1: no such socket" >&2; exit 1; }
{ [ -r "$1" ] && [ -w "$1" ]; } || { echo "$1: Permission denied" >&2; exit 1; }
command -v docker > /dev/null && exec docker -H "unix://$1" system dial-stdio
command -v socat > /dev/null && exec socat - "UNIX-CONNECT:$1"
command -v perl > /dev/null && exec perl -e "$(cat ./dial.pl)" "$1"
echo "to reach $1, Covey needs sshd to allow AllowStreamLocalForwarding, or one of docker, socat and perl" >&2
exit 127
