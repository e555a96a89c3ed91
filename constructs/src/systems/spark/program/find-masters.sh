# shellcheck shell=bash
# Sets "masters" to Spark's URL of the masters that run. The addresses come from DNS, so another
# number of masters changes no worker and no job. A driver gives up on the masters after a minute,
# which a failover can outlast, so this waits until a leader accepts connections.

# ZooKeeper's session and the new leader's recovery together take less.
leader_within_seconds=300

has_leader() {
  # shellcheck disable=SC2016 # The inner shell expands the arguments.
  leader=$(addresses "$SPARK_LEADER" | head -n 1) &&
    timeout 2 bash -c ': </dev/tcp/$0/$1' "$leader" "$SPARK_WEB_PORT" 2>/dev/null
}
has_leader || echo "waiting for one of Spark's masters to lead ($SPARK_LEADER)" >&2
until has_leader; do
  if ((SECONDS > leader_within_seconds)); then
    echo "no master of Spark has led for $leader_within_seconds s ($SPARK_LEADER); 'covey why $SPARK_MASTERS' says what they lack" >&2
    exit 1
  fi
  sleep 2
done
masters=$({ echo "$leader"; addresses "$SPARK_MASTERS.service.consul" || true; } | sort -u)
masters=spark://${masters//$'\n'/:$SPARK_RPC_PORT,}:$SPARK_RPC_PORT
