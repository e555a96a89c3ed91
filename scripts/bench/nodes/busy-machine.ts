import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Figure } from "../figure";
import type { ManyNodes } from "./many-nodes";

const programs = 30;

/** Other programs keep the load at 30. Counts what the cluster does about it. */
export async function measureUnderLoad(cluster: ManyNodes, minutes: number): Promise<Figure[]> {
  const look = async () => ({
    elections: countInLogs(cluster, ".", "elected master"),
    consulElections: countInLogs(cluster, "consul/logs", "cluster leadership acquired"),
    tasks: await cluster.ask((api) => api.tasks()),
  });
  const before = await look();
  const load = await keepBusy(minutes * 60_000, cluster.signal);
  const after = await look();
  const runs = new Set(
    after.tasks.filter(({ state }) => state === "TASK_RUNNING").map(({ id }) => id),
  );
  const ended = before.tasks.filter(({ state, id }) => state === "TASK_RUNNING" && !runs.has(id));
  return [
    { name: `load during ${minutes} minutes`, unit: "", samples: [load] },
    {
      name: "elections meanwhile",
      unit: "",
      samples: [after.elections - before.elections],
      goal: 1,
    },
    {
      name: "elections of Consul meanwhile",
      unit: "",
      samples: [after.consulElections - before.consulElections],
      goal: 1,
    },
    { name: "tasks that ended meanwhile", unit: "", samples: [ended.length], goal: 1 },
  ];
}

/**
 * Resolves to the load at the end. Each program has a session of its own, because Linux may give a
 * whole session the share of one program (autogroup).
 */
async function keepBusy(forMs: number, signal: AbortSignal): Promise<number> {
  const seconds = String(Math.ceil(forMs / 1000));
  // `timeout` ends them even if this process is killed.
  const children = Array.from({ length: programs }, () =>
    spawn("timeout", [seconds, "sha256sum", "/dev/zero"], { detached: true, stdio: "ignore" }),
  );
  const ended = children.map((child) => once(child, "exit"));
  try {
    await sleep(forMs, undefined, { signal });
    return loadavg()[0] ?? 0;
  } finally {
    for (const child of children) child.kill();
    await Promise.all(ended);
  }
}

/** How often the text stands in the logs in this folder of each node. */
function countInLogs({ deployed }: ManyNodes, folder: string, text: string): number {
  return deployed.nodes
    .map(({ dataDir }) => join(dataDir, folder))
    .flatMap((logs) => readdirSync(logs).map((name) => join(logs, name)))
    .filter((file) => /\.log(\.1)?$/.test(file))
    .reduce((sum, file) => sum + readFileSync(file, "utf8").split(text).length - 1, 0);
}
