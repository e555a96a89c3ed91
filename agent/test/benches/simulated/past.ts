import { hashOf } from "../../../src/model/hash";
import { serviceOf } from "../../../src/model/task/output-copies";
import type { TaskSpec } from "../../../src/model/task/task";
import { ClusterHistory } from "../../../src/node/history/cluster-history";
import {
  added,
  machine,
  Means,
  pointsIn,
  rowMs,
  rowOf,
} from "../../../src/node/history/usage-rows";
import type { History, UsageFigures, UsageQuestion } from "../../../src/ports/history";
import { dayMs } from "../../../src/ports/history";
import type { InstanceCopies } from "../../../src/ports/instance-copies";
import { outputTimeOf } from "../../../src/ports/output-copies";
import type { ClusterWorld } from "../../simulation/cluster-world";
import { pastRequests } from "./past-requests";

/**
 * A made-up week for today's tasks, with busy afternoons, a memory leak, and an outage three days
 * ago. Simulating the week itself would take too long.
 */
export function simulatedPast(world: ClusterWorld): History {
  const { clock } = world;
  const ask = (node: string, question: UsageQuestion) => {
    if (question.kind === "node" && question.name !== node) return Promise.resolve({ series: [] });
    const tasks = world
      .machine(node)
      .engine.all()
      .filter(({ state }) => state === "running");
    const rows = rowsOf(
      tasks.map(({ spec }) => spec),
      question,
      clock.wallMs(),
    );
    return Promise.resolve({ series: [{ node, points: pointsIn(rows, question) }] });
  };
  const askAll = async (_call: string, question: UsageQuestion) => ({
    answers: await Promise.all(world.names.map((node) => ask(node, question))),
    silent: [],
  });
  const cluster = new ClusterHistory(clock, { askAll });
  return {
    usage: async (subject, range) => {
      const view = await cluster.usage(subject, range);
      return { ...view, requests: pastRequests(subject.name, view, clock.wallMs()) };
    },
    requests: () => Promise.resolve({ services: [], silent: [] }),
    stats: () => Promise.resolve([]),
  };
}

/** One instance of `web` crashed yesterday. */
export function simulatedCrash(): InstanceCopies {
  const failure = { node: "n1", outcome: "failed", exitCode: 137, ranMs: 2 * dayMs } as const;
  const crashed = { ...failure, task: "web.27x0gfcqw3cmn.55ec502f", atMs: Date.now() - dayMs };
  const time = outputTimeOf(crashed.atMs);
  const line = { time, stream: "stderr", text: Buffer.from("out of memory"), isEnd: true } as const;
  return {
    ended: (service) =>
      Promise.resolve({ instances: service === "web" ? [crashed] : [], silent: [] }),
    lines: (task) => Promise.resolve(task === crashed.task ? [line] : undefined),
  };
}

function rowsOf(all: readonly TaskSpec[], question: UsageQuestion, nowMs: number): string[] {
  const { kind, name, fromMs, stepMs } = question;
  const tasks = all.filter((task) => kind === "node" || serviceOf(task) === name);
  const rows: string[] = [];
  for (let atMs = fromMs; atMs < nowMs && tasks.length > 0; atMs += stepMs) {
    if (Math.abs(nowMs - 3 * dayMs - atMs) < 36 * rowMs) continue;
    const means = new Means();
    means.add([
      [kind === "node" ? machine : name, tasks.map((task) => useOf(task, atMs)).reduce(added)],
    ]);
    rows.push(rowOf(atMs, means));
  }
  return rows;
}

function useOf({ id, cpus, memMiB }: TaskSpec, atMs: number): UsageFigures {
  const noise = hashOf(`${atMs} ${id}`) / 2 ** 32;
  const daytime = Math.sin(Math.PI * (atMs / dayMs - 0.1)) ** 4;
  const used = memMiB * (0.35 + 0.2 * ((atMs / dayMs) % 2) + 0.05 * noise);
  return {
    cpus: cpus * (0.05 + daytime * (0.4 + 0.4 * noise)),
    memMiB: used,
    peakMemMiB: used,
    reservedCpus: cpus,
    reservedMemMiB: memMiB,
    tasks: 1,
  };
}
