import type { TaskSpec } from "../task/task";

/** Stands for the ports that the kernel gives to a program that listens on port 0. */
export const ephemeral = "ephemeral";

type Marks = Pick<TaskSpec, "env" | "container">;

/** Streams replicate in the first range, and RabbitMQ's commands listen in the second. */
const ofBrokers = ["6000-6500", "35672-35682"];

/** The default ports of RabbitMQ's plugins. A plugin for the web also starts its plain one. */
const ofPlugins = new Map([
  ["rabbitmq_mqtt", ["1883"]],
  ["rabbitmq_web_mqtt", ["1883", "15675"]],
  ["rabbitmq_web_mqtt_examples", ["1883", "15670", "15675"]],
  ["rabbitmq_stomp", ["61613"]],
  ["rabbitmq_web_stomp", ["61613", "15674"]],
  ["rabbitmq_web_stomp_examples", ["61613", "15670", "15674"]],
  ["rabbitmq_stream", ["5552"]],
  ["rabbitmq_stream_management", ["5552"]],
]);

/** OSDs, managers and metadata servers. Monitors and gateways declare their ports. */
const cephDaemons = ["/program/osd.py", "/program/server.py"];

/** The TCP ports among which a task's programs choose by themselves, as its system declares them. */
export function chosenPortsOf(marks: Marks): string[] {
  const declared = marks.env["COVEY_CHOSEN_PORTS"];
  return (declared === undefined ? guessedPortsOf(marks) : listIn(declared)).filter(isChoice);
}

/**
 * The members that 0.5.0 has launched declare nothing, and agents move up before members roll.
 * Delete this and its tables when a cluster can no longer come from 0.5.0.
 */
function guessedPortsOf({ env, container }: Marks): string[] {
  const has = (...names: string[]): boolean => names.every((name) => name in env);
  const chosen: string[] = [];
  const plugins = listIn(env["PLUGINS"]);
  if (has("BROKERS", "ERL_EPMD_PORT", "PLUGINS"))
    chosen.push(...ofBrokers, ...plugins.flatMap((one) => ofPlugins.get(one) ?? []));
  if (has("CEPH_SETTINGS") && container?.entrypoint?.some((word) => cephDaemons.includes(word)))
    chosen.push(cephRangeOf(env["CEPH_SETTINGS"]));
  // Executors beyond a worker's ports, and YARN's applications other than MapReduce, ask for port 0.
  if (has("SPARK_MASTERS", "SPARK_WORKER_CORES") || has("YARN_ACTIVE", "YARN_DECOMMISSION_MS"))
    chosen.push(ephemeral);
  return chosen;
}

/** `5552`, `6000-6500` or `ephemeral`. Any other text would fail or change the whole table. */
export function isChoice(text: unknown): boolean {
  if (typeof text !== "string") return false;
  const [, begin, end = begin] = /^([1-9]\d*)(?:-([1-9]\d*))?$/.exec(text) ?? [];
  return text === ephemeral || (Number(begin) <= Number(end) && Number(end) <= 65_535);
}

function listIn(text = ""): string[] {
  return text.split(",").map((one) => one.trim());
}

function cephRangeOf(settings = ""): string {
  const port = (key: string): string | undefined =>
    new RegExp(`"ms_bind_port_${key}":"(\\d+)"`).exec(settings)?.[1];
  return `${port("min") ?? 6800}-${port("max") ?? 7568}`;
}
