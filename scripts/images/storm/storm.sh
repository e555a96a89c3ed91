#!/bin/sh
# Stands in for bin/storm of Apache's release, which Maven Central does not have. It knows a few of the
# commands, and runs them with the same classes and class paths.
set -eu
home=/apache-storm
java=$JAVA_HOME/bin/java
# shellcheck source=/dev/null
[ ! -f "$STORM_CONF_DIR/storm-env.sh" ] || . "$STORM_CONF_DIR/storm-env.sh"
command=$1
shift
case $command in
  jar)
    jar=$1
    shift
    exec "$java" -Dstorm.home=$home "-Dstorm.jar=$jar" -cp "$home/lib-worker/*:$jar:$STORM_CONF_DIR" "$@"
    ;;
  list) class=ListTopologies ;;
  kill) class=KillTopology ;;
  activate) class=Activate ;;
  deactivate) class=Deactivate ;;
  *)
    echo "this image's storm knows only jar, list, kill, activate and deactivate" >&2
    exit 2
    ;;
esac
exec "$java" -Dstorm.home=$home -cp "$home/lib/*:$STORM_CONF_DIR" "org.apache.storm.command.$class" "$@"
