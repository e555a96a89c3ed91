#!/bin/bash
# Starts Debian's Java 17 for daemons, clients and tasks. YARN needs the opened package, which is
# always open in the official image's Java 8. The other options spare the processors of a test machine.
options=(--add-opens=java.base/java.lang=ALL-UNNAMED -XX:+NeverActAsServerClassMachine -XX:TieredStopAtLevel=1)

# The archive needs its jars first. A class path that lacks them stays as wrong as in the official image.
archive=/usr/lib/jvm/jre/hadoop
if [[ -e $archive.jsa && $CLASSPATH == *'/opt/hadoop/share/hadoop/mapreduce/*'* && -z $HADOOP_USER_CLASSPATH_FIRST ]]; then
  options+=("-XX:SharedArchiveFile=$archive.jsa")
  CLASSPATH=$(<"$archive.classpath"):$CLASSPATH
fi
exec /usr/lib/jvm/debian/bin/java "${options[@]}" "$@"
