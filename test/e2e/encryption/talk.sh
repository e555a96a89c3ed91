#!/bin/sh
# Arguments: PATH=HOST... Sends "known-text-PATH" to each host again and again, by HTTP or as a DNS question.
# Each answer leaves a file in /answers.
ask() {
  if [ "$1" = dns ]; then
    busybox timeout 2 busybox nslookup -type=a "known-text-dns.service.consul." "$2" 2>&1 | busybox grep -q NXDOMAIN
  else
    busybox timeout 2 busybox wget -qO /dev/null "http://$2/?known-text-$1" 2>/dev/null
  fi
}

busybox mkdir -p /answers
for target; do
  while :; do
    ask "${target%=*}" "${target#*=}" && : >"/answers/$target"
    busybox sleep 1
  done &
done
wait
