# shellcheck shell=bash
# Arguments: ADDRESS PORT. Joins that TCP port to standard input and output until one side ends.
export LC_ALL=C
exec 3<> "/dev/tcp/$1/$2" || exit 1
echo covey-connected
# The Rust cat of Ubuntu 26.04 locks its pipe while it waits for the socket, and so blocks sshd
# with all its channels. Ubuntu has GNU's as gnucat.
copy=$(command -v gnucat) || copy="cat"
"$copy" <&3 &
down=$!
"$copy" <&0 >&3 &
wait -n
kill "$down" $! 2> /dev/null
exit 0
