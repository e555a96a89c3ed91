import type { TaskView } from "../../../agent/src/contract/index";
import { attempt, run } from "../../command";
import type { DeployedNode } from "../../demo/example";
import { isOfNode, processes, signalProcess } from "../../demo/processes";
import { waitFor } from "../../wait";
import type { Figure } from "../figure";
import type { ManyNodes } from "./many-nodes";

const workersKilled = 10;
const returnWithinMs = 300_000;

/** Kills the master and the ten workers with the most tasks, with their Consul and containers. */
export async function killMasterAndTen(cluster: ManyNodes, instances: number): Promise<Figure[]> {
  const { master, voters } = await cluster.ask((api) => api.anyStatus());
  const before = (await cluster.ask((api) => api.tasks())).filter(isHealthy);
  const tasksOn = ({ name }: DeployedNode): number =>
    before.filter((one) => one.node === name).length;
  const { nodes } = cluster.deployed;
  const workers = nodes.filter(({ name }) => !voters.some((voter) => voter.name === name));
  const victims = [
    ...nodes.filter(({ name }) => name === master?.name),
    ...workers.sort((a, b) => tasksOn(b) - tasksOn(a)).slice(0, workersKilled),
  ];
  const isSpared = ({ node }: TaskView): boolean => !victims.some(({ name }) => name === node);
  const beganMs = await kill(cluster.deployed.cluster, victims);
  let after: readonly TaskView[] = [];
  const what = `${instances} healthy tasks on the living nodes`;
  await waitFor(
    { what, deadlineMs: returnWithinMs, everyMs: 1000, signal: cluster.signal },
    async () => {
      after = (await cluster.ask((api) => api.tasks())).filter(isHealthy).filter(isSpared);
      return after.length >= instances;
    },
  );
  const seconds = (performance.now() - beganMs) / 1000;
  const spared = before.filter(isSpared);
  const ended = spared.filter(({ id }) => !after.some((one) => one.id === id));
  return [
    {
      name: "tasks of the master and ten killed nodes",
      unit: "",
      samples: [before.length - spared.length],
    },
    { name: "tasks on the other nodes", unit: "", samples: [spared.length] },
    { name: "until all tasks have returned", unit: "s", samples: [seconds] },
    { name: "tasks that ended on living nodes", unit: "", samples: [ended.length], goal: 1 },
  ];
}

function isHealthy({ state, healthy }: TaskView): boolean {
  return state === "TASK_RUNNING" && healthy === true;
}

/** Resolves to the time of the kill. */
async function kill(cluster: string, victims: readonly DeployedNode[]): Promise<number> {
  const format = '--format={{.ID}} {{.Label "covey.node"}}';
  const listed = await run("docker", ["ps", `--filter=label=covey.cluster=${cluster}`, format]);
  const containers = listed
    .split("\n")
    .map((line) => line.split(" "))
    .flatMap(([id = "", node]) => (victims.some(({ name }) => name === node) ? [id] : []));
  const doomed = processes().filter(({ command, directory }) =>
    victims.some(({ dataDir }) => isOfNode({ command, directory: `${directory}/` }, dataDir)),
  );
  // Stopped first, so that no supervisor starts its agent again.
  for (const { pid } of doomed) signalProcess(pid, "SIGSTOP");
  const atMs = performance.now();
  for (const { pid } of doomed) signalProcess(pid, "SIGKILL");
  await attempt("docker", ["kill", ...containers], { deadlineMs: returnWithinMs });
  return atMs;
}
