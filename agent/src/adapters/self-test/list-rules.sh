# shellcheck shell=sh
# Lists the machine's packet rules for each line of input, and ends each list with a zero byte.
# Argument: the kernel's list of the tables of legacy iptables.
tables=$1
while read -r _; do
  # A program may have been installed or moved since the last list.
  hash -r
  complete=yes
  # Without the elements of sets: a blocklist may have a hundred thousand.
  rules=$(nft --stateless --terse --numeric list ruleset) || complete=
  # In one piece: nft writes each word by itself, and each write would wake the agent.
  [ -z "$rules" ] || printf '%s\n' "$rules"
  if read -r _ <"$tables"; then iptables-legacy-save || complete=; fi
  [ "$complete" ] || iptables-save
  printf '\0'
done
