#!/bin/sh
# A client in NATS' text protocol, for an image without a client library. It prints PONG.
set -eu
login=${NATS_URL#nats://app:}
address=${login#*@}
# The server needs a moment to answer before the connection ends.
{ printf 'CONNECT {"user":"app","pass":"%s"}\r\nPING\r\n' "${login%@*}" && sleep 2; } |
  nc "${address%:*}" "${address#*:}" | grep PONG
