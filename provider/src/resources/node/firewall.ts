import {
  clusterNetwork,
  encryptionTable,
  firewall,
  firewallTable,
  linksFile,
  linksTable,
  removeWireguard,
  selfTestName,
  setDockerOpenings,
  wireguard,
} from "@covey/agent/contract";
import type { Connection, FirewallPlace, NodePaths } from "../../connection";
import { isUnknown, PluginError } from "../../plugin";
import { nameOf } from "./schema/schema";
import type { NodeModel, NodePlan } from "./schema/schema";
import { programsOn } from "./system-programs";

/**
 * The tables and the tunnel that the node may have set. The agent's files tell of rules that Terraform's state does
 * not know: those of links, and the others after an interrupted apply. The self-test's table stays if
 * the agent is killed during a test.
 */
export async function rulesLeftBy(
  state: NodeModel,
  connection: Connection,
  { directory }: NodePaths,
): Promise<{ tables: FirewallPlace[]; removeTunnel?: () => Promise<void> }> {
  const has = async (file: string): Promise<boolean> =>
    (await connection.readFile(`${directory}/state/${file}.json`)) !== undefined;
  const { cluster, node } = nameOf(state);
  const hasFirewall = state.firewall !== null || (await has(firewall.file));
  const hasTunnel = state.encryption !== null || (await has(wireguard.file));
  const owner = encryptionTable(cluster, node);
  const tables = [
    ...(hasTunnel ? [owner] : []),
    ...(hasFirewall ? [firewallTable(cluster, node)] : []),
    ...((await has(linksFile)) ? [linksTable(cluster, node)] : []),
    selfTestName(cluster, node),
  ].map((table) => ({ table, path: firewall.path }));
  const run = programsOn(connection, "remove the node's WireGuard", "destroy");
  const removeTunnel = async (): Promise<void> => {
    if (await has(clusterNetwork.file)) await setDockerOpenings(run);
    await removeWireguard(run, owner);
  };
  return { tables, ...(hasTunnel && { removeTunnel }) };
}

/** Only a machine that is reached over SSH can have a firewall. */
export function refuseImpossibleFirewall(plan: NodePlan): void {
  if (plan.ssh === null && plan.firewall !== null && !isUnknown(plan.firewall))
    throw withoutOwnMachine(plan);
}

function withoutOwnMachine({ name, docker }: NodePlan): PluginError {
  const why =
    docker === null
      ? "It runs on the machine that deploys, whose packet rules Covey leaves alone"
      : "It runs in a container, and strangers arrive through the rules of the container's machine";
  return new PluginError(
    `Node '${String(name)}' cannot have a firewall`,
    `${why}. Reach the node's machine over SSH (Host.ssh), or remove 'firewall'; if only trusted machines can reach the nodes, say so by 'trustedNetwork: true' on the cluster.`,
    ["firewall"],
  );
}
