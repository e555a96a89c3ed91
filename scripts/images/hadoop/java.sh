#!/bin/sh
# Starts Debian's Java 17 for daemons, clients and tasks. YARN needs the opened package, which is
# always open in the official image's Java 8. The other options spare the processors of a test machine.
exec /usr/lib/jvm/debian/bin/java --add-opens=java.base/java.lang=ALL-UNNAMED \
  -XX:+NeverActAsServerClassMachine -XX:TieredStopAtLevel=1 "$@"
