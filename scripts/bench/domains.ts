import { setMaxListeners } from "node:events";
import { get } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ApiClient } from "../../agent/src/contract/index";
import { ChaosCluster } from "../chaos/chaos-cluster";
import { ensureHaproxyImage } from "../images/haproxy-image";
import { AcmeServer, ensureCaddy } from "../lab/acme-server";
import { haproxyImage } from "../paths";
import { waitFor } from "../wait";
import type { Figure } from "./figure";
import { withScratch } from "./scratch";
import { balancerService } from "./worker/balancer";

const hosts = 3;
const [apps, domainsOfEach] = [40, 5];
const goalMs = 5000;

interface Site {
  readonly cluster: ChaosCluster;
  readonly client: ApiClient;
  readonly signal: AbortSignal;
  /** The authority's certificate. */
  readonly root: string;
}

const domainsOf = (app: number): string[] =>
  Array.from({ length: domainsOfEach }, (_, at) => `d${at}.app-${app}.test`);
const newDomain = (round: number): string => `pr-${round}.test`;

/** A load balancer on each of three hosts serves 200 domains, and previews come and go. */
export async function runDomainsBench(rounds: number): Promise<Figure[]> {
  await Promise.all([ensureCaddy(), ensureHaproxyImage((line) => console.error(line))]);
  return withScratch(async (signal) => {
    // Each domain waits at each host, and every wait listens.
    setMaxListeners(0, signal);
    const cluster = new ChaosCluster(join(tmpdir(), "domains"));
    try {
      await cluster.up(hosts, 0, signal);
      await cluster.lab.push(haproxyImage);
      await pointDomains(cluster, rounds);
      const authority = new AcmeServer(cluster.lab.host("h1"));
      const root = await authority.start();
      return await cluster.withClient(async (client) => {
        const site = { cluster, client, signal, root };
        await addBalancer(site, authority.directory);
        return measure(site, rounds);
      });
    } finally {
      await cluster.down();
    }
  });
}

async function pointDomains({ lab }: ChaosCluster, rounds: number): Promise<void> {
  const domains = [
    ...Array.from({ length: apps }, (_, app) => domainsOf(app)).flat(),
    ...Array.from({ length: rounds }, (_, round) => newDomain(round)),
  ];
  const lines = domains.map((domain) => `${lab.host("h2").address} ${domain}`).join("\n");
  for (const host of lab.hosts) await host.shell(`echo '${lines}' >> /etc/hosts`);
}

async function addBalancer({ cluster, client, root }: Site, directory: string): Promise<void> {
  const terms = { email: null, directory, directory_ca: root };
  await client.putService(
    balancerService(443, {
      image: `${cluster.lab.state.registry}/${haproxyImage}`,
      everywhere: true,
      serves_domains: true,
      https: { ...terms, port: 443, http_port: 80, domains: null, certificates: null },
    }),
  );
}

async function measure(site: Site, rounds: number): Promise<Figure[]> {
  for (let app = 0; app < apps; app++) await deploy(site, `app-${app}`, domainsOf(app));
  const samples = { fresh: [] as Times[], back: [] as Times[] };
  for (let round = 0; round < rounds; round++)
    for (const times of [samples.fresh, samples.back]) {
      times.push(await deploy(site, "preview", [newDomain(round)]));
      await site.client.deleteService("preview");
      const isGone = async () =>
        (await site.client.tasks("preview")).every(({ state }) => state === "TASK_KILLED");
      await waitFor("the preview to end", patience(site), isGone);
    }
  const afterHealth = (times: Times[]) =>
    times.map(({ healthyMs, servedMs }) => Math.max(0, servedMs - healthyMs));
  return [
    {
      name: "a new domain answers by HTTPS, after its service's health, at worst",
      unit: "ms",
      samples: afterHealth(samples.fresh),
      quantile: 1,
      goal: goalMs,
    },
    {
      name: "a new domain answers by HTTPS, after its service is stored",
      unit: "ms",
      samples: samples.fresh.map(({ servedMs }) => servedMs),
      peer: {
        name: "its certificate is stored",
        samples: samples.back.map(({ servedMs }) => servedMs),
      },
    },
    { name: "HAProxy's resident memory", unit: "MiB", samples: await memoryOfBalancers(site) },
  ];
}

interface Times {
  readonly healthyMs: number;
  /** Every instance of the load balancer answers for every domain. */
  readonly servedMs: number;
}

async function deploy(site: Site, name: string, domains: string[]): Promise<Times> {
  const { client, cluster } = site;
  const beganMs = performance.now();
  await client.putService({
    name,
    domains,
    image: cluster.image,
    cpus: 0.05,
    memMiB: 16,
    killGraceMs: 0,
    ports: [{ name: "main", containerPort: 80 }],
    health: { kind: "http", path: "/", port: "main" },
  });
  const timeOf = (work: Promise<unknown>) => work.then(() => performance.now() - beganMs);
  const isHealthy = async () => (await client.service(name)).healthy === 1;
  const answers = cluster.members.flatMap(({ address }) =>
    domains.map((domain) =>
      waitFor(`${domain} at ${address}`, patience(site), () => isServed(site, address, domain)),
    ),
  );
  const [healthyMs, servedMs] = await Promise.all([
    timeOf(waitFor(`${name} to be healthy`, patience(site), isHealthy)),
    timeOf(Promise.all(answers)),
  ]);
  return { healthyMs, servedMs };
}

function isServed({ root }: Site, host: string, domain: string): Promise<boolean> {
  const options = { host, servername: domain, headers: { host: domain }, ca: root, agent: false };
  return new Promise((resolve, reject) => {
    get(options, (answer) => resolve(answer.resume().statusCode === 200)).on("error", reject);
  });
}

function memoryOfBalancers({ cluster }: Site): Promise<number[]> {
  const kib = cluster.lab.hosts.map((host) => host.shell("ps -o rss= -C haproxy"));
  return Promise.all(kib.map(async (one) => Number(await one) / 1024));
}

function patience({ cluster, signal }: Site) {
  return { deadlineMs: 180_000, everyMs: 50, signal, explain: () => cluster.logs(20) };
}
