import { randomBytes } from "node:crypto";
import { mkdirSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  intervalOf,
  noteRound,
  type StandbyFacts,
} from "../../../agent/src/frameworks/volumes/standby-facts";
import { settlesMs } from "../../../agent/src/model/volume/standby";
import {
  dataOf,
  type Held,
  round,
  type StandbyNode,
  startNodes,
} from "../../../agent/test/volumes/standby-node";
import { run } from "../../command";
import { engine } from "../../engine";
import { ensureOldResticImage } from "../../images/restic-image";
import { type Figure, median } from "../figure";
import { processorMsWithChildren } from "../process-cost";
import { withScratch } from "../scratch";

const sizes = [1000, 500_000];
const filesInFolder = 250;
/** Between two rounds, as uploads would. */
const changed = { files: 100, bytes: 65_536 };
const long = { deadlineMs: 1_800_000 };
/** Options of fio for synced writes of 8 KiB, 200 a second, as a database's log gets them. */
const writes =
  "--output-format=json --name=log --directory=/data --size=4m --overwrite=1 --rw=write --bs=8k --sync=1 --rate_iops=200 --time_based --runtime=15";

interface Site {
  readonly files: number;
  readonly pair: readonly [Held, Held];
  readonly data: string;
  /** The target of the bare rsync. */
  readonly mirror: string;
  readonly image: string;
  readonly signal: AbortSignal;
}

/** Two keepers in this process, with their real drivers and streams, volumes of the usual form, and a writer in a container. */
export async function runStandbyBench(rounds: number): Promise<Figure[]> {
  const image = await ensureOldResticImage((line) => console.error(line));
  return withScratch(async (signal) => {
    const started = await startNodes(
      "127.89.1.80",
      ["n1", "n2"].map((name) => join(tmpdir(), name)),
    );
    const [first, second] = started.nodes as [StandbyNode, StandbyNode];
    const figures: Figure[] = [];
    try {
      for (const files of sizes) {
        // An image has an inode for each 16 KiB.
        const sizeMiB = 256 + Math.ceil(files / 60);
        const source = await first.make("data", "image", { sizeMiB });
        const copy = await second.make("data", "image", { sizeMiB, isStandby: true });
        const mirror = await dataOf(await second.make("mirror", "image", { sizeMiB }));
        const pair = [source, copy] as const;
        const site = { files, pair, data: await dataOf(source), mirror, image, signal };
        await fill(site);
        figures.push(
          ...(await measureRounds(site, rounds)),
          ...(await measureWriter(site, rounds)),
        );
        for (const node of started.nodes) await node.removeAll();
      }
      return figures;
    } finally {
      for (const node of started.nodes) await node.removeAll();
      await started.close();
    }
  });
}

/** The nodes' connections end unless this process answers their pings. */
async function fill(site: Site): Promise<void> {
  for (let number = 0; number < site.files; number++) {
    write(site, number, 100);
    if (number % filesInFolder === 0) await sleep(0, undefined, { signal: site.signal });
  }
}

function write({ data }: Site, number: number, bytes: number): void {
  const folder = join(data, String(Math.floor(number / filesInFolder)));
  if (number % filesInFolder === 0) mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, String(number)), randomBytes(bytes));
}

async function update({ pair, signal }: Site) {
  signal.throwIfAborted();
  const report = await round([pair]);
  if (report.failure !== undefined) throw new Error(report.failure);
  return report;
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return performance.now() - beganMs;
}

/** The bare rsync copies within this machine, and neither pauses nor flushes. */
async function measureRounds(site: Site, rounds: number): Promise<Figure[]> {
  const { files, data, mirror, signal } = site;
  const bare = () => run("rsync", ["-aHAXS", "--delete", `${data}/`, mirror], { ...long, signal });
  const [own, peer, shares]: [number[], number[], number[]] = [[], [], []];
  await sleep(settlesMs + 1000);
  await update(site);
  await bare();
  for (let count = 0; count < rounds; count++) {
    for (let number = 0; number < changed.files; number++)
      write(site, (number * files) / changed.files + count, changed.bytes);
    await sleep(settlesMs + 1000);
    own.push(await timed(() => update(site)));
    peer.push(await timed(bare));
    const [beforeMs, facts]: [number, StandbyFacts] = [
      processorMsWithChildren(process.pid),
      { failures: 0 },
    ];
    noteRound(facts, await update(site));
    shares.push(
      (100 * (processorMsWithChildren(process.pid) - beforeMs)) / intervalOf({}, facts).everyMs,
    );
  }
  return [
    {
      name: `${files} files: a round with ${changed.files} changed ones`,
      unit: "ms",
      samples: own,
      goal: Math.round(1.2 * median(peer)),
      peer: { name: "rsync", samples: peer },
    },
    { name: `${files} files: unchanged, share of a core`, unit: "%", samples: shares, goal: 1 },
  ];
}

async function measureWriter(site: Site, rounds: number): Promise<Figure[]> {
  const [withCopy, without]: [number[], number[]] = [[], []];
  const [pauses, intervals, facts]: [number[], number[], StandbyFacts] = [[], [], { failures: 0 }];
  for (let count = 0; count < rounds; count++) {
    without.push(await whileWriting(site, () => Promise.resolve()));
    const during = async (): Promise<void> => {
      const report = await update(site);
      noteRound(facts, report);
      pauses.push(report.pauseMs ?? NaN);
      intervals.push(intervalOf({}, facts).everyMs / 1000);
    };
    withCopy.push(await whileWriting(site, during));
  }
  return [
    {
      name: `${site.files} files: the writer's p99, in 15 s with a round`,
      unit: "ms",
      samples: withCopy,
      peer: { name: "without a copy", samples: without },
    },
    { name: `${site.files} files: the pause`, unit: "ms", samples: pauses },
    { name: `${site.files} files: the interval after it`, unit: "s", samples: intervals },
  ];
}

/** Resolves to the p99 of a write in milliseconds. A pause delays only one write, so it is a figure of its own. */
async function whileWriting(
  { pair, data, image }: Site,
  during: () => Promise<void>,
): Promise<number> {
  const command = ["run", "--detach", "--network=none", `--volume=${data}:/data`, image, "fio"];
  const id = (await run("docker", [...command, ...writes.split(" ")])).trim();
  const spec = { id, volumes: [{ volume: "data", member: 0 }] };
  const [{ node }] = pair;
  const { tasks } = node;
  node.tasks = {
    list: () => Promise.resolve([{ id, state: "running", spec } as never]),
    pause: async (_, isPaused) => {
      await engine("POST", `/containers/${id}/${isPaused ? "pause" : "unpause"}`);
    },
  };
  try {
    await sleep(2000);
    await during();
    await run("docker", ["wait", id]);
    type Written = { clat_ns: { percentile: Record<string, number> } };
    const { jobs } = JSON.parse(await run("docker", ["logs", id])) as {
      jobs: { write: Written }[];
    };
    const { percentile = {} } = jobs[0]?.write.clat_ns ?? {};
    return (percentile["99.000000"] ?? NaN) / 1e6;
  } finally {
    node.tasks = tasks;
    await run("docker", ["rm", "--force", id]);
  }
}
