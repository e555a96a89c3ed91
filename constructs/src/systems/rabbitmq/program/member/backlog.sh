#!/bin/bash
# Prints the messages of the queue /VHOST/QUEUE in COVEY_LOAD_PATH. Unacknowledged ones count too,
# because their consumers must stay. The image has no client for HTTP, and Erlang would take a second.
set -euo pipefail

login=$(printf %s: "$ADMIN_USER" | cat - /run/secrets/password | base64 -w 0)
exec 3<>"/dev/tcp/$HOST/$PORT_MANAGEMENT"
printf 'GET /api/queues%s?columns=messages HTTP/1.0\r\nAuthorization: Basic %s\r\n\r\n' "$COVEY_LOAD_PATH" "$login" >&3
answer=$(cat <&3)
if [[ $answer =~ \"messages\":([0-9]+) ]]; then
  echo "${BASH_REMATCH[1]}"
  exit
fi
case ${answer%%$'\r'*} in
  *404*) echo "RabbitMQ has no such queue; declare it where messages are published, or correct its name" ;;
  *200*) echo "RabbitMQ has no figures of the queue at present" ;;
  *) echo "RabbitMQ answers ${answer%%$'\r'*}" ;;
esac
exit 1
