# shellcheck shell=bash
# Arguments: ADDRESS PORT. Joins standard input and output to a TCP port until either side ends.
exec 3<>"/dev/tcp/$1/$2" 4<&0 || exit 1
cat <&4 >&3 &
cat <&3 &
wait -n
# shellcheck disable=SC2046 # Each number is one argument.
kill $(jobs -p) 2>/dev/null
