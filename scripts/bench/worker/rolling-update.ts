import type { ServiceInput } from "../../../agent/src/contract/index";
import { engine } from "../../engine";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { demoImage } from "../../paths";
import type { Figure } from "../figure";
import { median } from "../figure";
import { balancerService } from "./balancer";
import { withOneAgent, type OneAgent } from "./one-agent";
import { Replacement, type Replaced } from "./replacement";
import { timeSwarmUpdates } from "./swarm-update";
import { Wrk, type Requests } from "./wrk";

const tasks = 10;
/** A quarter of the tasks, like the services framework. */
const atOnce = 3;
const limits = { cpus: 0.25, memMiB: 16 };
const connections = 8;
const frontPort = 8080;

type Update = Replaced & Requests;

/**
 * A new version replaces ten instances behind a load balancer, while wrk sends requests without
 * pause. Then Docker Swarm replaces ten instances of its own, new ones first and as many at once,
 * while wrk continues with ours.
 */
export async function runRollingUpdateBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const serve = async (node: OneAgent): Promise<Figure[]> => {
    await node.run(web(0));
    await node.run(balancerService(frontPort));
    const url = `http://${node.address}:${frontPort}/`;
    const found = { label: `covey.cluster=${node.agents.cluster}`, name: "covey-web." };
    const replacement = new Replacement(engine, { found, tasks, signal: node.signal });
    const ours: Update[] = [];
    for (let round = 1; round <= rounds; round++) {
      const requests = new Wrk(url, connections);
      const replaced = await replacement
        .time(() => node.put(web(round)))
        .finally(() => requests.stop());
      ours.push({ ...replaced, ...(await requests.stop()) });
      console.error(`round ${round}: ${JSON.stringify(ours.at(-1))}`);
    }
    const load = new Wrk(url, connections);
    const settings = { image: demoImage, tasks, rounds, atOnce, ...limits };
    const swarm = await timeSwarmUpdates(settings).finally(() => load.stop());
    return figuresOf(ours, swarm ?? []);
  };
  return withOneAgent("bench-update", serve, { dnsPort: 53 });
}

function web(version: number): ServiceInput {
  return {
    name: "web",
    image: demoImage,
    instances: tasks,
    network: "host",
    ports: [{ name: "http", containerPort: 0 }],
    env: { ROUND: String(version) },
    command: ["sh", "-c", "exec httpd -f -h /www -p $HOST:$PORT0"],
    health: { kind: "http", path: "/", port: "http" },
    ...limits,
  };
}

function figuresOf(ours: readonly Update[], swarm: readonly Replaced[]): Figure[] {
  /** No later than Swarm, if Swarm was measured. */
  const beside = (name: string, pick: (one: Replaced) => number): Figure => {
    const samples = swarm.map(pick);
    const peer = { peer: { name: "Swarm, start-first", samples }, goal: median(samples) };
    return { name, unit: "ms", samples: ours.map(pick), ...(swarm.length > 0 && peer) };
  };
  return [
    {
      name: "failed requests in an update: most",
      unit: "",
      samples: ours.map(({ failed }) => failed),
      quantile: 1,
      goal: 1,
    },
    { name: "answered requests", unit: "", samples: ours.map(({ answered }) => answered) },
    beside("last new one started", ({ startedMs }) => startedMs),
    beside(`${tasks} replaced, no old one left`, ({ aloneMs }) => aloneMs),
  ];
}
