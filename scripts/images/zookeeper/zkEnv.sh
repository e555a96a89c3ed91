# Read by zkServer.sh and zkCli.sh. It has the defaults of Apache's file, and Debian's paths.
# shellcheck shell=sh disable=SC2034
JAVA=java
ZOOCFG=$ZOOCFGDIR/zoo.cfg
CLASSPATH=$ZOOCFGDIR:/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar:/usr/share/java/servlet-api.jar
SERVER_JVMFLAGS="-Xmx${ZK_SERVER_HEAP:-1000}m ${SERVER_JVMFLAGS-}"
CLIENT_JVMFLAGS="-Xmx${ZK_CLIENT_HEAP:-256}m ${CLIENT_JVMFLAGS-}"
