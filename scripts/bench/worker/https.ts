import { tlsGlobalLines } from "../../../provider/src/resources/load-balancer/tls";
import { run } from "../../command";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { haproxyImage } from "../../paths";
import { selfSigned } from "../../self-signed";
import { waitFor } from "../../wait";
import type { Figure } from "../figure";
import { balancerService } from "./balancer";
import { withOneAgent, type OneAgent } from "./one-agent";
import { readRequests } from "./wrk";

const ports = { ours: 8443, plain: 8444, counting: 8445, web: 29_100 };
const seconds = 1;
const lossGoalPercent = 5;
const runHaproxy = 'echo "$PEM" > c.pem; echo "$CONFIG" > c.cfg; exec haproxy -db -f c.cfg';

/**
 * A load balancer with HTTPS beside the same HAProxy, started by `docker run` with a short
 * configuration and a fixed server. They take turns, so that changes of the machine's load hit both.
 */
export async function runHttpsBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const own = selfSigned("bench.test");
  const serve = async (node: OneAgent): Promise<Figure[]> => {
    await runWeb(node);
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
    const env = {
      ...process.env,
      PEM: own.certificate + own.key,
      CONFIG: plainConfig(node.address),
    };
    const options = ["-d", "--cpus", "1", "--network", "host", "-e", "PEM", "-e", "CONFIG"];
    const plain = await run("docker", ["run", ...options, haproxyImage, "sh", "-c", runHaproxy], {
      env,
    });
    try {
      await waitFor("plain HAProxy", node.every(100), () =>
        requestsPerSecond(`${node.address}:${ports.plain}`),
      );
      return [
        ...(await compare(node, rounds, "requests", requestsPerSecond)),
        await costOfFigures(node, rounds),
        ...(await compare(node, rounds, "new handshakes", handshakesPerSecond)),
      ];
    } finally {
      await run("docker", ["rm", "--force", plain.trim()]);
    }
  };
  return withOneAgent("bench-https", serve, { dnsPort: 53 });
}

/** A server that costs less than a load balancer. */
function runWeb(node: OneAgent): Promise<void> {
  const CONFIG = `global
  nbthread 1
  maxconn 1000
frontend web
  mode http
  timeout client 1m
  bind ${node.address}:${ports.web}
  http-request return status 200 content-type text/plain string hello`;
  return node.run({
    name: "web",
    image: haproxyImage,
    network: "host",
    cpus: 1,
    memMiB: 128,
    env: { CONFIG },
    command: ["sh", "-c", runHaproxy],
    ports: [{ name: "http", containerPort: ports.web }],
    health: { kind: "tcp", port: "http" },
  });
}

/** The same TLS, headers, log, timeouts and retries. */
function plainConfig(address: string): string {
  return `global
  log stdout format raw local0 notice
  nbthread 1
  maxconn 2000
${tlsGlobalLines.join("\n")}
listen front
  bind ${address}:${ports.plain} ssl alpn h2,http/1.1 crt c.pem
  mode http
  log global
  option httplog
  option dontlog-normal
  option dontlognull
  option forwardfor
  timeout connect 2s
  timeout client 1m
  timeout server 1m
  timeout http-keep-alive 10s
  timeout http-request 10s
  retry-on conn-failure empty-response
  http-request disable-l7-retry unless { method GET HEAD OPTIONS PUT DELETE TRACE }
  http-request set-header x-forwarded-proto https
  http-request set-header x-request-id %[uuid]
  server web ${address}:${ports.web} check`;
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
  const printed = await run("wrk", ["-t1", "-c32", `-d${seconds}`, `https://${endpoint}/`]);
  if (readRequests(printed).failed > 0) throw new Error(`requests failed:\n${printed}`);
  return Number(/Requests\/sec:\s*([\d.]+)/.exec(printed)?.[1]);
}

/** By openssl, because wrk resumes its sessions. One client alone would measure only latency. */
async function handshakesPerSecond(endpoint: string): Promise<number> {
  const startedMs = performance.now();
  const words = ["s_time", "-connect", endpoint, "-new", "-time", `${seconds}`];
  const printed = await Promise.all(Array.from({ length: 16 }, () => run("openssl", words)));
  const counts = printed.map((one) => Number(/(\d+) connections in/.exec(one)?.[1]));
  return (1000 * counts.reduce((a, b) => a + b)) / (performance.now() - startedMs);
}
