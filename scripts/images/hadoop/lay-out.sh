#!/bin/sh
# Gives the image the links, owners and modes of the official one.
set -eu

usermod --gid users hadoop
install --directory --mode 1777 /data /etc/hadoop /var/log/hadoop
mkdir /opt/hadoop/bin
for name in hadoop hdfs yarn mapred; do ln -s ../libexec/run-class.sh "/opt/hadoop/bin/$name"; done
chown hadoop /opt
chown -R hadoop:users /opt/hadoop/etc/hadoop
ln -s /usr/bin/dumb-init /usr/local/bin/dumb-init
ln -s /usr/lib/jvm/java-17-openjdk-* /usr/lib/jvm/debian
ln -s /usr/lib/jvm/jre/bin/java /usr/local/bin/java
# A program that needs Perl must fail here as it would in the official image.
rm /usr/bin/perl*
