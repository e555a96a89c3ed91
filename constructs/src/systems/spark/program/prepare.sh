# shellcheck shell=bash
# Writes Spark's settings, and compiles the container's Java files. Secrets pass only through pipes and
# the shell's own printf, which has no command line.
set -eu
# shellcheck source-path=SCRIPTDIR source=common.sh
. /program/common.sh

export SPARK_CONF_DIR=$folder SPARK_LOCAL_IP=$HOST SPARK_LOCAL_HOSTNAME=$HOST
mkdir -m 700 "$folder"
printf '%s\n' "$SPARK_SETTINGS" "spark.authenticate.secret=$(</run/secrets/spark-secret)" >"$folder/spark-defaults.conf"
printf 'Basic %s' "$(printf %s: "$SPARK_WEB_USER" | cat - /run/secrets/spark-web-password | base64 -w 0)" >"$folder/authorization"
printf '%s\n' "header=Authorization: $(<"$folder/authorization")" use_proxy=off timeout=4 tries=1 >"$folder/wgetrc"
janino=$(printf %s: "$SPARK_HOME"/jars/{janino,commons-compiler}-*.jar)
compile() {
  java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp "$janino" org.codehaus.commons.compiler.samples.CompilerDemo \
    -classpath "$(printf %s: "$SPARK_HOME"/jars/*.jar)" -d "$folder" "$@"
}

# All files but the login use Spark's internals, and Spark works without them. It must not start without the login.
if ! errors=$(compile /program/*.java 2>&1); then
  echo "$errors" >&2
  rm -f "$folder"/*.class
  if ! compile /program/WebLogin.java; then
    echo "the login for Spark's web pages does not compile in this image: use Spark 4 in the layout of the official image" >&2
    exit 1
  fi
  echo "Covey's Java does not compile: ${errors%%$'\n'*}" >"$folder/unknown-spark"
  bash /program/known-spark.sh >&2 || true
fi
