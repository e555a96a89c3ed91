# shellcheck shell=bash
# Each of Hadoop's commands reads this file, and YARN's containers inherit from their NodeManager.
# Java 8 reserves memory for every file that the hard limit allows, and aborts if it cannot.
# Debian 13's Docker allows a billion. Java raises a low soft limit by itself.
if [[ $(ulimit -H -n) == unlimited ]] || (($(ulimit -H -n) > 1048576)); then ulimit -n 1048576; fi
