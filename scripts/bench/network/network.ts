import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ApiClient, ServiceInput } from "../../../agent/src/contract/index";
import { wireguard } from "../../../agent/src/model/node/wireguard";
import { ChaosCluster } from "../../chaos/chaos-cluster";
import { listContainers } from "../../containers";
import type { LabHost } from "../../lab/lab-host";
import { findProgram } from "../../programs";
import { installPackages } from "../../setup-steps/debian-package";
import { waitFor } from "../../wait";
import { iperf, streamMbits, untilEncrypted, type Tunnel } from "../encryption/tunnel";
import type { Figure } from "../figure";
import { withScratch } from "../scratch";

const hosts = 3;
/** Each has a task on the node that is measured, whose rules then hold them all. */
const scopes = 50;
const iperfPort = 5201;
const networks = ["cluster", "bridge"] as const;
type Network = (typeof networks)[number];
type Samples = Readonly<Record<Network, number[]>>;

interface Site {
  readonly cluster: ChaosCluster;
  readonly client: ApiClient;
  readonly signal: AbortSignal;
}

/** Tasks on the cluster network take turns with tasks on the bridge, with each kind of isolation. */
export async function runNetworkBench(rounds: number): Promise<Figure[]> {
  if (findProgram("iperf3") === undefined) await installPackages(["iperf3"]);
  const enforced = await inCluster("enforce", (site) => measure(site, rounds));
  const scoped = await inCluster("scopes", async (site) => {
    for (let number = 0; number < scopes; number++) {
      const scope = `scope${number}`;
      await run(site, "node-1", { name: `${scope}-web`, scope, network: "cluster", cpus: 0.01 });
    }
    return measure(site, rounds);
  });
  return [...enforced, ...scoped.map((one) => ({ ...one, name: `${scopes} scopes: ${one.name}` }))];
}

function inCluster(
  isolation: "enforce" | "scopes",
  work: (site: Site) => Promise<Figure[]>,
): Promise<Figure[]> {
  return withScratch(async (signal) => {
    const cluster = new ChaosCluster(join(tmpdir(), "network"), "encryption", isolation);
    try {
      await cluster.up(hosts, 0, signal);
      await untilEncrypted(cluster, signal);
      return await cluster.withClient((client) => work({ cluster, client, signal }));
    } finally {
      await cluster.down();
    }
  });
}

async function measure(site: Site, rounds: number): Promise<Figure[]> {
  const links = { cluster: await linkOn(site, "cluster"), bridge: await linkOn(site, "bridge") };
  const starts = await inTurns(rounds, site.signal, (network) => startMs(site, network));
  const speeds = await inTurns(rounds, site.signal, (network) => streamMbits(links[network]));
  return [
    beside("a task with a link starts", "ms", starts),
    { name: "its time, as a ratio to the bridge", unit: "", samples: ratios(starts), goal: 1.1 },
    beside("one TCP stream through a link across hosts", "Mbit/s", speeds),
    { name: "its speed, as a ratio to the bridge", unit: "", samples: ratios(speeds), least: 0.95 },
  ];
}

/** The order changes with each round, so that neither network always follows the other's cleanup. */
async function inTurns(
  rounds: number,
  signal: AbortSignal,
  sample: (network: Network) => Promise<number>,
): Promise<Samples> {
  const samples: Samples = { cluster: [], bridge: [] };
  for (let round = 0; round < rounds; round++)
    for (const network of round % 2 === 0 ? networks : networks.toReversed()) {
      signal.throwIfAborted();
      samples[network].push(await sample(network));
    }
  return samples;
}

function beside(name: string, unit: string, { cluster, bridge }: Samples): Figure {
  return { name, unit, samples: cluster, peer: { name: "on the bridge", samples: bridge } };
}

function ratios({ cluster, bridge }: Samples): number[] {
  return cluster.map((own, round) => own / (bridge[round] ?? Number.NaN));
}

/** From the request until the instance is healthy. It has a published port and a link. */
async function startMs(site: Site, network: Network): Promise<number> {
  const name = `brief-${network}`;
  const beganMs = performance.now();
  await run(site, "node-1", { name, network, links: { receiver: `receiver-${network}` } });
  const tookMs = performance.now() - beganMs;
  await site.client.deleteService(name);
  const host = site.cluster.lab.host("h1");
  await waitFor(`${name} to end`, patience(site), async () => !(await containerOf(host, name)));
  return tookMs;
}

/** Runs a sender with a link to a receiver on another host. The host's iperf3 joins their networks. */
async function linkOn(site: Site, network: Network): Promise<Tunnel> {
  const [sender, receiver] = [site.cluster.lab.host("h1"), site.cluster.lab.host("h2")];
  const [from, to] = [`sender-${network}`, `receiver-${network}`];
  await run(site, "node-2", { name: to, network });
  await run(site, "node-1", { name: from, network, links: { receiver: to } });
  const server = `${iperf} --server --daemon </dev/null >/dev/null 2>&1`;
  await receiver.shell(`${await enterNetwork(receiver, to)} ${server}`);
  const names = await sender.shell(`cat /proc/${await pidOf(sender, from)}/root/etc/hosts`);
  const address = /^(\S+)\s+receiver\b/m.exec(names)?.[1];
  if (address === undefined) throw new Error(`${from} does not know its link:\n${names}`);
  const within = await enterNetwork(sender, from);
  const link = { sender, receiver, device: wireguard.device, address, within };
  await waitFor("a first stream", patience(site), () => streamMbits(link));
  return link;
}

async function run(
  site: Site,
  node: string,
  service: Pick<ServiceInput, "name" | "network" | "links" | "scope"> & { readonly cpus?: number },
): Promise<void> {
  const { client, cluster } = site;
  await client.putService({
    image: cluster.image,
    command: ["sleep", "100000"],
    cpus: 0.25,
    memMiB: 16,
    killGraceMs: 0,
    ports: [{ name: "main", containerPort: iperfPort }],
    // The bench starts iperf in the container later.
    awaitPort: false,
    constraints: [{ attribute: "node", operator: "CLUSTER", value: node }],
    ...service,
  });
  await waitFor(
    `${service.name} to run`,
    patience(site),
    async () => (await client.service(service.name)).healthy === 1,
  );
}

function patience({ cluster, signal }: Site) {
  return { deadlineMs: 120_000, everyMs: 20, signal, explain: () => cluster.logs(20) };
}

async function enterNetwork(host: LabHost, service: string): Promise<string> {
  return `nsenter --target ${await pidOf(host, service)} --net`;
}

async function pidOf(host: LabHost, service: string): Promise<number> {
  const id = await containerOf(host, service);
  if (id === undefined) throw new Error(`no container of ${service} runs on ${host.name}`);
  const seen = (await host.engine("GET", `/containers/${id}/json`)) as { State: { Pid: number } };
  return seen.State.Pid;
}

async function containerOf(host: LabHost, service: string): Promise<string | undefined> {
  const ask = (method: string, path: string): Promise<unknown> => host.engine(method, path);
  return (await listContainers(ask, { name: `covey-${service}` }))[0];
}
