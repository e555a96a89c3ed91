import type { ServiceInput } from "../../../agent/src/contract/index";
import { listContainers } from "../../containers";
import { engine } from "../../engine";
import { ensureHaproxyImage } from "../../images/haproxy-image";
import { demoImage } from "../../paths";
import { waitFor } from "../../wait";
import type { Figure } from "../figure";
import { balancerService } from "./balancer";
import { withOneAgent, type OneAgent } from "./one-agent";
import { Wrk, type Requests } from "./wrk";

const tasks = 10;
const limits = { cpus: 0.25, memMiB: 16 };
const connections = 8;
const frontPort = 8080;

interface Update extends Requests {
  /** From the request until no old container runs. */
  readonly tookMs: number;
}

/**
 * A new version replaces ten instances behind a load balancer, while wrk sends requests without
 * pause.
 */
export async function runRollingUpdateBench(rounds: number): Promise<Figure[]> {
  await ensureHaproxyImage((line) => console.error(line));
  const serve = async (node: OneAgent): Promise<Figure[]> => {
    await node.run(web(0));
    await node.run(balancerService(frontPort));
    const url = `http://${node.address}:${frontPort}/`;
    const ours: Update[] = [];
    for (let round = 1; round <= rounds; round++) {
      const requests = new Wrk(url, connections);
      const tookMs = await timeUpdate(node, round).finally(() => requests.stop());
      ours.push({ tookMs, ...(await requests.stop()) });
      console.error(`round ${round}: ${JSON.stringify(ours.at(-1))}`);
    }
    return figuresOf(ours);
  };
  return withOneAgent("bench-update", serve, { dnsPort: 53 });
}

async function timeUpdate(node: OneAgent, version: number): Promise<number> {
  const found = { label: `covey.cluster=${node.agents.cluster}`, name: "covey-web." };
  const old = new Set(await listContainers(engine, found));
  const began = performance.now();
  await node.put(web(version));
  await waitFor("all tasks to be replaced", node.every(100), async () => {
    const ids = await listContainers(engine, found);
    return ids.length === tasks && !ids.some((id) => old.has(id));
  });
  return performance.now() - began;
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

function figuresOf(ours: readonly Update[]): Figure[] {
  return [
    {
      name: "failed requests in an update: most",
      unit: "",
      samples: ours.map(({ failed }) => failed),
      quantile: 1,
      goal: 1,
    },
    { name: "answered requests", unit: "", samples: ours.map(({ answered }) => answered) },
    {
      name: `${tasks} replaced, no old one left`,
      unit: "ms",
      samples: ours.map(({ tookMs }) => tookMs),
    },
  ];
}
