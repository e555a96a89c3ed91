#!/bin/sh
# Starts Debian's Java for daemons, clients and workers. The options spare the processors of a test machine.
exec /usr/bin/java -XX:+NeverActAsServerClassMachine -XX:TieredStopAtLevel=1 "$@"
