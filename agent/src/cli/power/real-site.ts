/** Joins the commands' steps with the API, SSH, the terminal and the clock. */
import { setTimeout as sleep } from "node:timers/promises";
import { withSettings } from "../../client/index";
import { type SshServer } from "../../contract/index";
import { confirm } from "../confirm";
import { clientOf, type ConnectionOptions, connections, lastingReach } from "../connection";
import { checkNode } from "../doctor/nodes";
import { findCluster } from "../find-cluster";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import type { Machine, Site } from "./site";
import { SshMachine } from "./ssh-machine";

export interface SiteOptions extends ConnectionOptions {
  readonly yes?: boolean;
  readonly update?: true;
  readonly maxWait: number;
}

/** Enough for the election of a master and the return of its store. */
const patienceMs = 60_000;
/** The master answers when the slowest check has ended. RabbitMQ's may take five minutes. */
const objectionsMs = 330_000;

export async function withSite(
  options: SiteOptions,
  world: World,
  work: (site: Site) => Promise<void>,
): Promise<void> {
  const { terminal, screen } = world;
  const { reach, stop } = lastingReach(options, terminal);
  const machineOf = machinesOf(options, world, reach.ca);
  const [client, slow] = [clientOf(reach), clientOf({ ...reach, timeoutMs: objectionsMs })];
  const interruption = new AbortController();
  const site: Site = {
    cluster: Object.assign(client, { objections: slow.objections }),
    machineOf,
    consulFaultOf: async (node) => {
      const { api } = (await client.members()).find(({ name }) => name === node) ?? {};
      if (api === undefined) return "the mesh does not know it";
      const agent = clientOf({ ...reach, endpoints: [api] });
      return (await agent.status().finally(() => agent.close())).consul;
    },
    selfTestOf: async (node) => {
      const member = (await client.members()).find(({ name }) => name === node);
      if (!member) throw new Error("the mesh does not know it");
      return checkNode(member, reach);
    },
    confirm: async (question) => {
      if (options.yes !== true) await confirm(world, question, "nothing was changed");
      screen.onInterrupt(() => {
        if (interruption.signal.aborted) terminal.exit(1);
        interruption.abort();
      });
    },
    tell: (sentence) => terminal.out(`${sentence}\n`),
    nowMs: () => performance.now(),
    pause: (ms) =>
      sleep(ms, undefined, { signal: interruption.signal }).catch(() => {
        throw new Error("interrupted");
      }),
    patiently: () => ({ signal: AbortSignal.timeout(patienceMs) }),
    maxWaitMs: options.maxWait * 1000,
  };
  try {
    // Fails before anything is changed if the caller lacks the right, or the master is not ready.
    await client.shutdown();
    await work(site);
  } finally {
    stop();
    client.close();
    slow.close();
  }
}

/** Only Terraform's state says which machine is a node's own, and not just the host of its container. */
function machinesOf(
  options: SiteOptions,
  { terminal }: World,
  ca: string,
): (node: string) => Machine | string {
  const { place } = findCluster(options.cluster ?? terminal.env["COVEY_CLUSTER"], terminal);
  if (!place?.machines || place.ca.trim() !== ca.trim())
    throw new UsageError(
      "the command finds the machines in Terraform's state: run it in the cluster's project",
    );
  const { name: cluster, machines } = place;
  const placeOf = ({ host, port, jump }: SshServer): string =>
    `${host} ${port} ${jump?.host ?? ""}`;
  return (node) => {
    const known = machines.get(node);
    if (!known) return "the program does not reach it by Host.ssh";
    const [twin] =
      [...machines].find(([name, one]) => name !== node && placeOf(one) === placeOf(known)) ?? [];
    if (twin !== undefined) return `its machine also runs node '${twin}'`;
    // COVEY_SSH names hosts for tunnels, which need not be nodes.
    const [server = known] = withSettings([known], { ...terminal.env, COVEY_SSH: "" });
    return new SshMachine(
      { cluster, upgrades: options.update === true },
      server,
      connections.to(server),
    );
  };
}
