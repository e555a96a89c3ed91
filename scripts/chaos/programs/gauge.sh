#!/bin/sh
# Reports the load that the witness names.
httpd -p 80 -h /www
while :; do
  busybox timeout 2 wget -q -O /www/next "$WITNESS/load" && busybox mv /www/next /www/load
  sleep 1
done
