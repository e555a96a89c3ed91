#!/bin/sh
# Answers at each port in LISTEN, on the address of the name in BIND if that is set.
trap 'exit 0' TERM
address=0.0.0.0
# httpd takes no name. wget prints the address that the C library finds.
[ -z "${BIND:-}" ] || address=$(timeout 5 wget "http://$BIND:$LISTEN/" 2>&1 | sed -n '1s/.*(\(.*\):.*/\1/p')
for port in ${LISTEN:-}; do
  case $port in
    */udp) udp "${port%/udp}" & ;;
    *) ANSWERS_AT=$port httpd -h /www -p "$address:$port" || exit 1 ;;
  esac
done
sleep 86400 &
wait
