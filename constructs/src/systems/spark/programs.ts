/**
 * What runs in Spark's containers. It needs only programs of the official image: bash, coreutils,
 * getent, grep, sed, pgrep, wget and java. The texts hold no `${`, which Terraform would read.
 */
import { authorizationFile, webLoginClass, webLoginSource, webUser } from "./web-login";

export const secretNames = { rpc: "spark-secret", web: "spark-web-password" } as const;

/** In memory, because its files hold secrets. Spark has it on its class path. */
const folder = "/dev/shm/spark";
const defaults = `${folder}/spark-defaults.conf`;

/** Longer than ZooKeeper's session and the new leader's recovery take together. */
const leaderWithinSeconds = 300;

/** Secrets pass only through pipes and the shell's own printf, which has no command line. */
const prepare = String.raw`set -euo pipefail
export SPARK_CONF_DIR=${folder} SPARK_LOCAL_IP=$HOST SPARK_LOCAL_HOSTNAME=$HOST
mkdir -m 700 ${folder}
printf '%s\n' "$SPARK_SETTINGS" "spark.authenticate.secret=$(</run/secrets/${secretNames.rpc})" >${defaults}
printf 'Basic %s' "$(printf ${webUser}: | cat - /run/secrets/${secretNames.web} | base64 -w 0)" >${authorizationFile}
printf '%s\n' "header=Authorization: $(<${authorizationFile})" use_proxy=off timeout=4 tries=1 >${folder}/wgetrc
cat >${folder}/${webLoginClass}.java <<'END'
${webLoginSource}END
libraries=$(printf %s: "$SPARK_HOME"/jars/{janino,commons-compiler,jakarta.servlet-api}-*.jar)
java -XX:TieredStopAtLevel=1 -cp "$libraries" org.codehaus.commons.compiler.samples.CompilerDemo \
  -classpath "$libraries" -d ${folder} ${folder}/${webLoginClass}.java
`;

/**
 * Sets `masters` to Spark's URL of the masters that run. The addresses come from DNS, so another
 * number of masters changes no worker and no job. A driver gives up on the masters after a minute,
 * which a failover can outlast, so this waits until a leader accepts connections.
 */
const findMasters = String.raw`
addresses() { getent ahostsv4 "$@" | cut -d ' ' -f 1 | sort -u; }
has_leader() {
  leader=$(addresses "$SPARK_LEADER" | head -n 1) &&
    timeout 2 bash -c ': </dev/tcp/$0/$1' "$leader" "$SPARK_WEB_PORT" 2>/dev/null
}
has_leader || echo "waiting for one of Spark's masters to lead ($SPARK_LEADER)" >&2
until has_leader; do
  if ((SECONDS > ${leaderWithinSeconds})); then
    echo "no master of Spark has led for ${leaderWithinSeconds} s ($SPARK_LEADER); 'covey why $SPARK_MASTERS' says what they lack" >&2
    exit 1
  fi
  sleep 2
done
masters=$({ echo "$leader"; addresses "$SPARK_MASTERS.service.consul" || true; } | sort -u)
masters=spark://$(sed "s/$/:$SPARK_RPC_PORT/" <<<"$masters" | paste -s -d ,)
`;

export const masterProgram = String.raw`${prepare}
exec "$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.master.Master \
  --host "$HOST" --port "$SPARK_RPC_PORT" --webui-port "$SPARK_WEB_PORT"
`;

/**
 * Executors are the worker's children and end with its container. So on TERM the worker is first
 * decommissioned: its executors finish their tasks, hand their blocks to others, and exit.
 */
export const workerProgram = String.raw`${prepare}${findMasters}
"$SPARK_HOME/bin/spark-class" org.apache.spark.deploy.worker.Worker \
  --host "$HOST" --port "$PORT_RPC" --webui-port "$PORT_WEB" \
  --work-dir "$SPARK_HOME/work-dir" "$masters" &
worker=$!
decommission() {
  kill -PWR $worker
  while pgrep --parent $worker --exact java >/dev/null; do sleep 1; done
  kill $worker
  wait $worker
}
trap decommission TERM
wait $worker
`;

/** Its arguments are those of spark-submit. */
export const driverProgram = String.raw`${prepare}${findMasters}
exec "$SPARK_HOME/bin/spark-submit" --master "$masters" --conf "spark.driver.host=$HOST" "$@"
`;

/** `page HOST:PORT/PATH` prints a page of JSON without its blanks. */
const page = String.raw`set -o pipefail
page() { wget --config=${folder}/wgetrc -q -O - "http://$1" | tr -d ' \n'; }
`;

export const leaderCheck = String.raw`${page}
[[ $(page "$HOST:$SPARK_WEB_PORT/json/status") == *'"ALIVE"'* ]]
`;

/**
 * A new master counts once some master leads, so an update does not go on during a failover, and a
 * deploy fails if ZooKeeper refuses the masters. Later failovers leave it healthy.
 */
export const masterCheck = String.raw`${page}
page "$HOST:$SPARK_WEB_PORT/json/status" || exit 1
[[ -e ${folder}/was-led ]] || { getent hosts "$SPARK_LEADER" && touch ${folder}/was-led; }
`;

/**
 * A worker that has missed a failover would ask the old leader for ten minutes and more. So a
 * worker is healthy if the leader lists it. While no leader answers, it must only have been listed.
 */
export const workerCheck = String.raw`${page}
if workers=$(page "$SPARK_LEADER:$SPARK_WEB_PORT/json/workers"); then
  sed 's/"id":/\n/g' <<<"$workers" | grep -F "\"host\":\"$HOST\",\"port\":$PORT_RPC," |
    grep '"state":"ALIVE"' && touch ${folder}/was-listed
else
  [[ -e ${folder}/was-listed ]]
fi
`;
