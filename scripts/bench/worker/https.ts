import { run } from "../../command";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { selfSigned } from "../../self-signed";
import { waitFor } from "../../wait";
import type { Figure } from "../figure";
import { balancerService } from "./balancer";
import { quickApp, startPlainHaproxy } from "./haproxies";
import { withOneAgent, type OneAgent } from "./one-agent";
import { saturate } from "./wrk";

const ports = { ours: 8443, plain: 8444, counting: 8445, web: 29_100 };
const seconds = 1;
const lossGoalPercent = 5;

/**
 * A load balancer with HTTPS beside the same HAProxy, started by `docker run` with a short
 * configuration and a fixed server. They take turns, so that changes of the machine's load hit both.
 */
export async function runHttpsBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const own = selfSigned("bench.test");
  const serve = async (node: OneAgent): Promise<Figure[]> => {
    await node.run(quickApp(node, "web", ports.web));
    const https = {
      port: ports.ours,
      http_port: 8080,
      certificates: [own],
      domains: null,
      email: null,
      directory: null,
      directory_ca: null,
    };
    await node.run(balancerService(ports.ours, { https, cpus: 1, request_figures: false }));
    const counting = { ...https, port: ports.counting, http_port: 8081 };
    const more = { name: "counting", https: counting, cpus: 1 };
    await node.run(balancerService(ports.counting, more));
    const endpoint = `${node.address}:${ports.plain}`;
    const routing = [`  server web ${node.address}:${ports.web} check`];
    await using running = new AsyncDisposableStack();
    running.use(await startPlainHaproxy({ endpoint, own, cpus: 1 }, routing));
    await waitFor("plain HAProxy", node.every(100), () => requestsPerSecond(endpoint));
    return [
      ...(await compare(node, rounds, "requests", requestsPerSecond)),
      await costOfFigures(node, rounds),
      ...(await compare(node, rounds, "new handshakes", handshakesPerSecond)),
    ];
  };
  return withOneAgent("bench-https", serve, { dnsPort: 53 });
}

async function compare(
  node: OneAgent,
  rounds: number,
  what: string,
  rateAt: (endpoint: string) => Promise<number>,
): Promise<Figure[]> {
  const { losses, ...rates } = await inTurns(node, rounds, [ports.ours, ports.plain], rateAt);
  const peer = { name: "plain HAProxy", samples: rates.plain };
  return [
    { name: `${what} a second`, unit: "", samples: rates.ours, peer },
    {
      name: `${what}: fewer than plain HAProxy`,
      unit: "%",
      samples: losses,
      goal: lossGoalPercent,
    },
  ];
}

async function costOfFigures(node: OneAgent, rounds: number): Promise<Figure> {
  const { losses } = await inTurns(node, rounds, [ports.counting, ports.ours], requestsPerSecond);
  return { name: "requests: fewer with requestFigures", unit: "%", samples: losses };
}

async function inTurns(
  { address, signal }: OneAgent,
  rounds: number,
  [ours, plain]: readonly [number, number],
  rateAt: (endpoint: string) => Promise<number>,
): Promise<Record<"ours" | "plain" | "losses", number[]>> {
  const rates = { ours: [] as number[], plain: [] as number[] };
  const turns = ["ours", "plain"] as const;
  for (let round = 0; round < rounds; round++)
    for (const who of round % 2 === 0 ? turns : turns.toReversed()) {
      signal.throwIfAborted();
      rates[who].push(await rateAt(`${address}:${{ ours, plain }[who]}`));
    }
  const losses = rates.ours.map((rate, round) => 100 * (1 - rate / (rates.plain[round] ?? NaN)));
  return { ...rates, losses };
}

async function requestsPerSecond(endpoint: string): Promise<number> {
  return (await saturate(`https://${endpoint}/`, seconds)).perSecond;
}

/** By openssl, because wrk resumes its sessions. One client alone would measure only latency. */
async function handshakesPerSecond(endpoint: string): Promise<number> {
  const startedMs = performance.now();
  const words = ["s_time", "-connect", endpoint, "-new", "-time", `${seconds}`];
  const printed = await Promise.all(Array.from({ length: 16 }, () => run("openssl", words)));
  const counts = printed.map((one) => Number(/(\d+) connections in/.exec(one)?.[1]));
  return (1000 * counts.reduce((a, b) => a + b)) / (performance.now() - startedMs);
}
