import { isLate, type MemberDefinition } from "../../kit";

/** Streams replicate in the first range, and RabbitMQ's commands listen in the second. */
const ofBrokers = [
  [6000, 6500],
  [35_672, 35_682],
] as const;

/** The default ports of plugins. A plugin for the web also starts its plain one. */
const ofPlugins = new Map([
  ["rabbitmq_mqtt", [1883]],
  ["rabbitmq_web_mqtt", [1883, 15_675]],
  ["rabbitmq_web_mqtt_examples", [1883, 15_670, 15_675]],
  ["rabbitmq_stomp", [61_613]],
  ["rabbitmq_web_stomp", [61_613, 15_674]],
  ["rabbitmq_web_stomp_examples", [61_613, 15_670, 15_674]],
  ["rabbitmq_stream", [5552]],
  ["rabbitmq_stream_management", [5552]],
]);

/** The ports on which a broker listens besides those that it is given. A late plugin may be any. */
export function chosenPortsOf(
  plugins: readonly string[],
): NonNullable<MemberDefinition["chosenPorts"]> {
  const all = [...ofPlugins.values()].flat();
  const ports = plugins.flatMap((one) => (isLate(one) ? all : (ofPlugins.get(one) ?? [])));
  return [...ofBrokers, ...[...new Set(ports)].map((port) => [port, port] as const)];
}
