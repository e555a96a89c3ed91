import { randomBytes } from "node:crypto";
import { readdirSync } from "node:fs";
import { join, relative } from "node:path";
import { Readable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { systemGzip } from "../../agent/src/adapters/disk/gzip";
import { openShelf } from "../../agent/src/adapters/disk/shelf";
import { systemClock } from "../../agent/src/adapters/system/clock";
import { LogStore } from "../../agent/src/node/logs/week/log-store";
import { TaskWriter } from "../../agent/src/node/logs/week/task-writer";
import type { LogNews, PlacedLine } from "../../agent/src/ports/log-search";
import { outputTimeOf } from "../../agent/src/ports/output-copies";
import { buildTestImage, testImage } from "../../agent/test/docker/engine";
import { run } from "../command";
import { LocalAgents } from "../lab/local-agents";
import { agentBundle, repository } from "../paths";
import { commitOf } from "../revision";
import { waitFor } from "../wait";
import { cloneOf } from "./earlier";
import { type Figure, median } from "./figure";
import { exactProcessorMs, residentMb } from "./process-cost";
import { withScratch } from "./scratch";

/** 0.4.0, the last release that kept no week of logs. */
const release = "758c0b95";
const tasks = 10;
const lineBytes = 160;
const spanMs = 6 * 86_400_000;
/** One line of each task has it. */
export const wanted = "id=7f3c9a1e5b2d4c68";
const restMs = 30_000;
/** An agent does some of its work once a minute. */
const sampleMs = 60_000;
const deadlineMs = 120_000;
/** The goals for an idle agent allow this much for the noise of the measurement. */
const noise = { memory: 1.01, processor: 1.1 } as const;

/** The searched gibibyte is what the tasks wrote, without the times and before compression. */
export async function runLogsBench(rounds: number): Promise<Figure[]> {
  buildTestImage();
  const earlier = join(await cloneOf(await commitOf(release)), relative(repository, agentBundle));
  return withScratch(async (signal) => [
    ...(await withAgents({ net: 1, count: 3 }, async (cluster) => [
      ...(await searchFigures(cluster, rounds, signal)),
      ...(await floodFigures(cluster, signal)),
    ])),
    ...(await withAgents({ net: 2, count: 3 }, (today) =>
      withAgents({ net: 3, count: 3, bundle: earlier }, (before) =>
        idleFigures([today, before], rounds, signal),
      ),
    )),
  ]);
}

async function withAgents(
  { net, count, bundle }: { net: number; count: number; bundle?: string },
  measure: (cluster: LocalAgents) => Promise<Figure[]>,
): Promise<Figure[]> {
  const place = { title: `bench-logs${net}`, net: `127.89.${70 + net}`, count };
  const cluster = new LocalAgents({ ...place, preset: "lan", logLevel: "info", detached: true });
  try {
    await cluster.startAll(bundle);
    return await measure(cluster);
  } finally {
    await cluster.close();
  }
}

function* requestLines(linesOfTask: number): Generator<LogNews> {
  const fromMs = Date.now() - spanMs;
  const lineOf = (number: number, random: string): PlacedLine => {
    const id = number === Math.floor(linesOfTask / 2) ? wanted : `id=${random}`;
    const text = `INFO request ${id} method=GET path=/shop/items/${(number * 7919) % 10_007} status=200 ms=${number % 311} agent="Mozilla/5.0 (X11; Linux x86_64)" city=Zürich`;
    const time = outputTimeOf(fromMs + (number / linesOfTask) * spanMs);
    return {
      time,
      stream: "stdout",
      number,
      isEnd: true,
      text: Buffer.from(text.padEnd(lineBytes - 2)),
    };
  };
  for (let first = 0; first < linesOfTask; first += 500) {
    const ids =
      randomBytes(500 * 8)
        .toString("hex")
        .match(/.{16}/g) ?? [];
    yield { lines: ids.map((id, index) => lineOf(first + index, id)) };
  }
}

/** Gives n1 so many bytes of logs of the service `web`, and makes it the master. Returns the files. */
export async function fillLogs(cluster: LocalAgents, bytes: number): Promise<string[]> {
  const root = join(cluster.agent("n1").dataDir, "task-logs");
  await cluster.kill("n1");
  const store = new LogStore({
    clock: systemClock,
    shelf: openShelf(root),
    gzip: systemGzip,
    budgetMiB: undefined,
  });
  // Each call has tasks of its own, because the lines of one task never go back in time.
  const version = randomBytes(4).toString("hex");
  const write = (_: unknown, index: number): Promise<void> =>
    new TaskWriter(store, `web.${version}.${index}`).copy({
      after: () => Readable.from(requestLines(bytes / lineBytes / tasks)),
    });
  await Promise.all(Array.from({ length: tasks }, write));
  cluster.start("n1");
  await cluster.attached("n1");
  await waitFor({ what: "n1 to be the master", deadlineMs, everyMs: 1000 }, async () => {
    if ((await cluster.master()).name === "n1") return true;
    await cluster.withClient((client) => client.transferMaster({ to: "n1" }));
    return false;
  });
  const folder = join(root, "services.web");
  return readdirSync(folder).map((name) => join(folder, name));
}

async function searchFigures(
  cluster: LocalAgents,
  rounds: number,
  signal: AbortSignal,
): Promise<Figure[]> {
  const files = await fillLogs(cluster, 2 ** 30);
  await sleep(restMs, undefined, { signal });
  const figures: Figure[] = [];
  const costs = await costsOf("searches", cluster, async () => {
    for (const flags of [[], ["-i"]]) {
      const [own, peer, piped]: [number[], number[], number[]] = [[], [], []];
      const grep = ["-F", ...flags, wanted];
      // zgrep starts several programs for each file, which one stream of all files spares it.
      const pipe = ["-c", `cat "$@" | zgrep ${grep.join(" ")}`, "sh", ...files];
      while (own.length < rounds) {
        signal.throwIfAborted();
        own.push(await secondsOf(() => cluster.coveyOn("n1")("logs", "--grep", wanted, ...flags)));
        peer.push(await secondsOf(() => run("zgrep", [...grep, ...files], { deadlineMs })));
        piped.push(await secondsOf(() => run("sh", pipe, { deadlineMs })));
      }
      const fastest =
        median(peer) < median(piped)
          ? { name: "zgrep", samples: peer }
          : { name: "cat | zgrep", samples: piped };
      const name = ["search of 1 GiB", ...flags].join(", ");
      figures.push({
        name,
        unit: "s",
        samples: own,
        peer: fastest,
        goal: 2 * median(fastest.samples),
      });
    }
  });
  await sleep(restMs, undefined, { signal });
  const ofDump = await costsOf("all lines", cluster, async () => {
    figures.push(await dumpFigure(cluster));
  });
  return [...figures, ...costs, ...ofDump];
}

/** Here every line matches, so the pages are full. */
async function dumpFigure(cluster: LocalAgents): Promise<Figure> {
  const beganMs = performance.now();
  const { length } = (await cluster.coveyOn("n1")("logs", "--since", "2h")).split("\n");
  const samples = [(1000 * length) / (performance.now() - beganMs)];
  return { name: "all lines of two hours", unit: "lines/s", samples };
}

async function secondsOf(search: () => Promise<string>): Promise<number> {
  const beganMs = performance.now();
  const found = (await search()).split(wanted).length - 1;
  if (found !== tasks) throw new Error(`a search found ${found} of ${tasks} lines`);
  return (performance.now() - beganMs) / 1000;
}

/** What the work costs n1, which is the master. */
async function costsOf(
  what: string,
  cluster: LocalAgents,
  work: () => Promise<void>,
): Promise<Figure[]> {
  const pid = cluster.pid("n1");
  const { term } = await cluster.master();
  const beforeMb = residentMb(pid);
  let peakMb = beforeMb;
  const looks = setInterval(() => (peakMb = Math.max(peakMb, residentMb(pid))), 20);
  await work().finally(() => clearInterval(looks));
  const elections = (await cluster.master()).term - term;
  return [
    {
      name: `${what}: growth of the agent's RSS`,
      unit: "MB",
      samples: [peakMb - beforeMb],
      goal: 30,
    },
    { name: `${what}: lost leases`, unit: "", samples: [elections], goal: 1 },
  ];
}

async function floodFigures(cluster: LocalAgents, signal: AbortSignal): Promise<Figure[]> {
  const samples: number[] = [];
  await sleep(restMs, undefined, { signal });
  const costs = await costsOf("flood", cluster, async () => {
    await runOnFirst(cluster, 1, ["yes", "x".repeat(lineBytes)]);
    samples.push(await processorPercent(cluster, sampleMs, signal));
  });
  return [
    { name: "flood: the agent's processor", unit: "% of a core", samples, goal: 25 },
    ...costs,
  ];
}

async function runOnFirst(
  cluster: LocalAgents,
  instances: number,
  command: string[],
): Promise<void> {
  const constraints = [{ attribute: "node", operator: "CLUSTER", value: "n1" } as const];
  const service = { name: "talker", image: testImage, instances, command, memMiB: 16, constraints };
  await cluster.withClient((client) =>
    waitFor(
      { what: "the tasks", deadlineMs, everyMs: 500 },
      async () => (await client.putService(service)).running === instances,
    ),
  );
}

async function processorPercent(
  cluster: LocalAgents,
  forMs: number,
  signal: AbortSignal,
): Promise<number> {
  const beforeMs = exactProcessorMs(cluster.pid("n1"));
  await sleep(forMs, undefined, { signal });
  return (100 * (exactProcessorMs(cluster.pid("n1")) - beforeMs)) / forMs;
}

/** Both versions run at the same time, each with tasks that have written one line. */
async function idleFigures(
  clusters: readonly [LocalAgents, LocalAgents],
  rounds: number,
  signal: AbortSignal,
): Promise<Figure[]> {
  const measure = async (cluster: LocalAgents) => {
    const costs = { memory: new Array<number>(), processor: new Array<number>() };
    // Two processes of one program differ by more than the two versions do.
    const pids = ["n1", "n2", "n3"].map((name) => cluster.pid(name));
    const meanOf = (read: (pid: number) => number): number =>
      pids.reduce((sum, pid) => sum + read(pid), 0) / pids.length;
    await runOnFirst(cluster, tasks, ["sh", "-c", "echo up; exec sleep 1d"]);
    await sleep(2 * restMs, undefined, { signal });
    while (costs.memory.length < rounds) {
      const beforeMs = meanOf(exactProcessorMs);
      await sleep(sampleMs, undefined, { signal });
      costs.processor.push((100 * (meanOf(exactProcessorMs) - beforeMs)) / sampleMs);
      costs.memory.push(meanOf(residentMb));
    }
    return costs;
  };
  const [today, before] = await Promise.all([measure(clusters[0]), measure(clusters[1])]);
  return (["memory", "processor"] as const).map((cost) => ({
    name: `idle with ${tasks} tasks: ${cost}`,
    unit: cost === "memory" ? "MB" : "% of a core",
    samples: today[cost],
    peer: { name: "0.4.0", samples: before[cost] },
    goal: noise[cost] * median(before[cost]),
  }));
}
