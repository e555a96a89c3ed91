import { ensureHaproxyImage } from "../../images/haproxy-image";
import { selfSigned } from "../../self-signed";
import { waitFor } from "../../wait";
import type { Figure } from "../figure";
import { balancerService } from "./balancer";
import { startCaddy } from "./caddy";
import { quickApp, startPlainHaproxy } from "./haproxies";
import { type OneAgent, withOneAgent } from "./one-agent";
import type { Peer } from "./peer";
import { saturate, type Speed } from "./wrk";

const ports = { ours: 8443, haproxy: 8444, caddy: 8445 };
const peers = [
  { who: "haproxy", name: "bare HAProxy", leastRatio: 0.85 },
  { who: "caddy", name: "Caddy", leastRatio: 2 },
] as const;
const seconds = 2;
const apps = Array.from({ length: 10 }, (_, app) => ({
  name: `app-${app}`,
  port: 29_100 + app,
  domains: Array.from({ length: 20 }, (_, at) => `d${at}-app-${app}.bench.test`),
}));
const hosts = apps.flatMap(({ domains }) => domains);

type Who = keyof typeof ports;

/**
 * A load balancer with default settings serves 200 domains by HTTPS, beside two peers that lead the
 * same domains to the same instances. One certificate covers all, so no authority is needed.
 */
export async function runFrontDoorBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const own = selfSigned("*.bench.test");
  const serve = async (node: OneAgent): Promise<Figure[]> => {
    const at = (port: number): string => `${node.address}:${port}`;
    const cpus = await runSite(node, own);
    const served = apps.map((app) => ({ ...app, server: at(app.port) }));
    const routing = [
      // The app's name is in each domain, which is as quick to find as an entry of a map.
      "  use_backend %[req.hdr(host),lower,field(1,.),field(2,-,0)]",
      ...served.map(({ name, server }) => `backend ${name}\n  server one ${server} check`),
    ];
    await using running = new AsyncDisposableStack();
    running.use(await startPlainHaproxy({ endpoint: at(ports.haproxy), own, cpus }, routing));
    running.use(await startCaddy({ endpoint: at(ports.caddy), own, cpus }, served));
    const measure = (who: Who) => saturate(`https://${at(ports[who])}/`, seconds, hosts);
    return figuresOf(await inTurns(node, rounds, measure));
  };
  return withOneAgent("bench-front-door", serve, { dnsPort: 53 });
}

/** Resolves to the `cpus` of the load balancer. */
async function runSite(node: OneAgent, own: Peer["own"]): Promise<number> {
  // If anything were ordered, the order would stay on this machine.
  const terms = { email: null, directory: `https://${node.address}:9/`, directory_ca: null };
  const https = { ...terms, port: ports.ours, http_port: 8080, domains: null, certificates: [own] };
  const balancer = balancerService(ports.ours, { https, serves_domains: true });
  for (const { name, port, domains } of apps)
    await node.put({ ...quickApp(node, name, port), domains });
  for (const { name } of apps) await node.running(name, 1, 100);
  // Last, because the port that it gets for its status could be that of an app.
  await node.run(balancer);
  return balancer.cpus ?? NaN;
}

/** Each round begins with another of the three, so that changes of the machine's load hit all. */
async function inTurns(
  node: OneAgent,
  rounds: number,
  measure: (who: Who) => Promise<Speed>,
): Promise<Record<Who, Speed[]>> {
  const speeds: Record<Who, Speed[]> = { ours: [], haproxy: [], caddy: [] };
  const all = Object.keys(speeds) as Who[];
  for (const who of all) await waitFor(`${who} to serve`, node.every(100), () => measure(who));
  for (let round = 0; round < rounds; round++)
    for (const who of [...all, ...all].slice(round % all.length).slice(0, all.length)) {
      node.signal.throwIfAborted();
      speeds[who].push(await measure(who));
    }
  return speeds;
}

function figuresOf(speeds: Record<Who, readonly Speed[]>): Figure[] {
  const of = (who: Who, key: keyof Speed): number[] => speeds[who].map((speed) => speed[key]);
  return peers.flatMap(({ who, name, leastRatio }): Figure[] => {
    const beside = (what: string, key: keyof Speed, unit: string): Figure => ({
      name: `${what}, beside ${name}`,
      unit,
      samples: of("ours", key),
      peer: { name, samples: of(who, key) },
    });
    const theirs = of(who, "perSecond");
    const ratios = of("ours", "perSecond").map((rate, round) => rate / (theirs[round] ?? NaN));
    return [
      beside("requests a second", "perSecond", ""),
      beside("p99", "p99Ms", "ms"),
      { name: `rate, as a multiple of ${name}'s`, unit: "", samples: ratios, least: leastRatio },
    ];
  });
}
