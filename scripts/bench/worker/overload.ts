import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { ServiceInput } from "../../../agent/src/contract/index";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { haproxyImage } from "../../paths";
import { waitFor } from "../../wait";
import type { Figure } from "../figure";
import { balancerService } from "./balancer";
import { withOneAgent, type OneAgent } from "./one-agent";

/** A small hard limit lets eight instances fit on less than one processor. */
const cpus = 0.05;
const workMs = 10;
/** Three times the requests that one instance can answer. */
const perSecond = Math.round((3 * cpus * 1000) / workMs);
/** The mean of the load must hold only idle seconds when the requests begin. */
const idleMs = 10_000;
const loadSeconds = 80;
/** A later answer counts as a failure. */
const patienceMs = 2000;
const windowSeconds = 5;
const streams = { count: 9, seconds: 25 };
const frontPort = 8080;

interface Round {
  readonly recoverySeconds: number;
  readonly answeredPercent: number;
  readonly instances: number;
  readonly cut: number;
}

/**
 * A service that answers one request at a time, with the default HTTP check and `Load.cpu(0.7)`,
 * suddenly gets three times what its one instance can do. Then the load ends while streams are open.
 */
export async function runOverloadBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const all: Round[] = [];
  for (let round = 1; round <= rounds; round++) {
    all.push(await withOneAgent("bench-overload", measure, { dnsPort: 53 }));
    console.error(`round ${round}: ${JSON.stringify(all.at(-1))}`);
  }
  const of = (key: keyof Round): number[] => all.map((one) => one[key]);
  return [
    { name: "95 % answered again after", unit: "s", samples: of("recoverySeconds"), goal: 60 },
    { name: `answered in ${loadSeconds} s`, unit: "%", samples: of("answeredPercent") },
    { name: "instances; 5 are needed", unit: "", samples: of("instances") },
    { name: "streams cut by scaling in: most", unit: "", samples: of("cut"), quantile: 1, goal: 1 },
  ];
}

async function measure(node: OneAgent): Promise<Round> {
  const url = `http://${node.address}:${frontPort}`;
  await node.run(web(300_000));
  await node.run(balancerService(frontPort));
  await waitFor(
    "the first answer",
    node.every(200),
    async () => (await isAnswered(url)) || undefined,
  );
  await sleep(idleMs, undefined, { signal: node.signal });
  const answers = await sendSteadily(`${url}/work`, node.signal);
  const view = await node.agents.withClient((client) => client.findService("web"));
  const open = Array.from({ length: streams.count }, () => isStreamWhole(`${url}/stream`));
  await node.put(web(2000));
  const whole = await Promise.all(open);
  await node.running("web", 1, 500);
  return {
    recoverySeconds: recoverySecondsOf(answers),
    answeredPercent: 100 * shareOf(answers),
    instances: view?.scale?.wish ?? 0,
    cut: whole.filter((one) => !one).length,
  };
}

/** Unlike wrk, it does not wait for an answer before it sends the next request, and neither do users. */
async function sendSteadily(url: string, signal: AbortSignal): Promise<boolean[]> {
  const beganMs = performance.now();
  const answers: Promise<boolean>[] = [];
  while (answers.length < loadSeconds * perSecond) {
    const dueMs = beganMs + (answers.length * 1000) / perSecond;
    await sleep(Math.max(0, dueMs - performance.now()), undefined, { signal });
    answers.push(isAnswered(url));
  }
  return Promise.all(answers);
}

function isAnswered(url: string): Promise<boolean> {
  return fetch(url, { signal: AbortSignal.timeout(patienceMs) })
    .then(async (answer) => (await answer.text()) === "ok")
    .catch(() => false);
}

function isStreamWhole(url: string): Promise<boolean> {
  return fetch(url, { signal: AbortSignal.timeout(3 * streams.seconds * 1000) })
    .then(async (answer) => (await answer.text()).includes("data: end"))
    .catch(() => false);
}

/** The end of the last window in which less than 95 % of the requests were answered. */
function recoverySecondsOf(answers: readonly boolean[]): number {
  for (let end = loadSeconds; end >= windowSeconds; end--)
    if (shareOf(answers.slice((end - windowSeconds) * perSecond, end * perSecond)) < 0.95)
      return end;
  return 0;
}

function shareOf(answers: readonly boolean[]): number {
  return answers.filter(Boolean).length / answers.length;
}

function web(downAfterMs: number): ServiceInput {
  return {
    name: "web",
    // It has Perl.
    image: haproxyImage,
    command: ["perl", "-e", readFileSync(join(__dirname, "one-at-a-time.pl"), "utf8")],
    env: { WORK_MS: String(workMs), STREAM_SECONDS: String(streams.seconds) },
    network: "host",
    ports: [{ name: "http", containerPort: 0 }],
    health: { kind: "http", path: "/", port: "http" },
    scale: { min: 1, max: 8, on: { kind: "cpu", each: 0.7 }, downAfterMs },
    cpus,
    container: { cpuHardLimit: true },
    memMiB: 32,
  };
}
