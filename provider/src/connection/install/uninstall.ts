import { basename, dirname } from "node:path/posix";
import { setTimeout as sleep } from "node:timers/promises";
import type { Connection } from "../connection";
import type { EngineNetwork } from "../engine";
import { InstallError } from "../install-error";
import { Keeper } from "../keep-running/keeper";
import { networkName, nodeLabels } from "../network/node-network";
import type { NodeName } from "../network/node-network";
import { removeFirewall } from "./firewall";
import type { FirewallPlace } from "./firewall";
import type { NodePaths } from "./node-paths";

export interface Remains {
  readonly name: NodeName;
  readonly paths: NodePaths;
  readonly dockerSocket: string;
  /** The tables of the node's packet rules. */
  readonly tables?: readonly FirewallPlace[];
  /** Runs after the tables are gone, because they would drop the plain traffic. */
  readonly removeTunnel?: () => Promise<void>;
  /** The name of the container and image that stay if the agent is killed during its self-test. */
  readonly selfTest?: string;
}

const stopGraceMs = 10_000;

/**
 * Removes everything that a node left on its machine. The order prevents a later step from being
 * undone: the supervisor or unit, the
 * agent, its Consul, its containers, its network, its packet rules, its tunnel, its directory, and parent folders that are then
 * empty. Missing parts are no error, so
 * the next removal finishes an interrupted one.
 */
export async function removeRemains(connection: Connection, remains: Remains): Promise<void> {
  const { name, paths } = remains;
  await stopNode(connection, remains);
  for (const table of remains.tables ?? []) await removeFirewall(connection, table);
  await remains.removeTunnel?.();
  await connection.remove(paths.directory);
  await removeEmptyParents(connection, paths.directory, name.cluster);
}

/** Ends the node's programs, and removes its containers and networks. Its directory stays. */
export async function stopNode(connection: Connection, remains: Remains): Promise<void> {
  const { name, paths, dockerSocket } = remains;
  await new Keeper(connection, paths, name).remove(stopGraceMs);
  await stopManagedConsul(connection, paths.consul);
  const engine = connection.engine(dockerSocket);
  const containers = await engine.containers(nodeLabels(name));
  await Promise.all(containers.map((id) => engine.removeContainer(id)));
  if (remains.selfTest !== undefined) {
    await engine.removeContainer(remains.selfTest);
    await engine.removeImage(remains.selfTest);
  }
  // The agent makes a network for tasks with aliases, and labels it.
  const isOwn = (network: EngineNetwork): boolean =>
    network.name === networkName(name) ||
    Object.entries(nodeLabels(name)).every(([key, value]) => network.labels[key] === value);
  const own = (await engine.networks()).filter(isOwn);
  for (const network of own) await engine.removeNetwork(network.name);
}

/**
 * Removes the empty parents in `.../covey/CLUSTER/NODE`: after the cluster's last node, and after
 * the machine's last.
 */
async function removeEmptyParents(
  connection: Connection,
  directory: string,
  cluster: string,
): Promise<void> {
  let parent = dirname(directory);
  for (const ours of [cluster, "covey"]) {
    if (basename(parent) !== ours || !(await connection.removeEmpty(parent))) return;
    parent = dirname(parent);
  }
}

const graceMs = 5_000;
const pollMs = 100;

/**
 * Ends a Consul that outlived its agent. Its command line identifies it, because it names this
 * directory; the agent's own record may be lost.
 */
async function stopManagedConsul(connection: Connection, directory: string): Promise<void> {
  for (const signal of ["TERM", "KILL"] as const) {
    const found = await findOurs(connection, directory);
    if (found.length === 0) return;
    for (const pid of found) await connection.signal(pid, signal);
    const end = performance.now() + graceMs;
    while (performance.now() < end && (await findOurs(connection, directory)).length > 0)
      await sleep(pollMs);
  }
  const [pid] = await findOurs(connection, directory);
  if (pid !== undefined)
    throw new InstallError(
      "stop Consul",
      `the Consul in ${directory} (process ${pid}) does not end, not even after KILL`,
    );
}

/**
 * Matches `consul agent ... DIRECTORY/...` and its name server, `node ... names DIRECTORY/...`. A
 * zombie has no command line.
 */
async function findOurs(connection: Connection, directory: string): Promise<readonly number[]> {
  const inside = `${directory}/`;
  const found = await connection.findByCommandLine(inside);
  return found
    .filter(({ words: [, command, ...rest] }) => {
      const isOne = command === "agent" || rest.includes("names");
      return isOne && rest.some((word) => word.includes(inside));
    })
    .map(({ pid }) => pid);
}
