# shellcheck shell=sh
# Prints the output of ip(8), or else the kernel's tables, which have another format.
PATH=$PATH:/usr/sbin:/sbin
if command -v ip > /dev/null && ip -4 -o addr show; then exit; fi
cat /proc/net/route && echo '=' && cat /proc/net/fib_trie
