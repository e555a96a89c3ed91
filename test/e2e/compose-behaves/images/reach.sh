#!/bin/sh
# reach libc|dns NAME PORT [RESOLVER]: prints who answers, or "nobody".
exec 2>/dev/null
host=$2
if [ "$1" = dns ]; then
  host=$(timeout 5 nslookup -type=a "$2" ${4:+"$4"} | awk '/^Name:/ { getline; print $2; exit }')
fi
[ -n "$host" ] && case $3 in
  */udp) timeout 5 udp "${3%/udp}" "$host" ;;
  *) timeout 5 wget -q -O - "http://$host:$3/" ;;
esac || echo nobody
