import { spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { definitionOf, PostgresMembers } from "../../test/e2e/systems/postgres-members";
import { ensurePostgresImage } from "../images/postgres-image";
import { repository } from "../paths";
import { waitFor } from "../wait";
import { type Figure, median } from "./figure";
import { withScratch } from "./scratch";

const all = [0, 1, 2];
const pgbench = "pgbench --client=8 --jobs=2 --time=30 --protocol=prepared postgres";
const switchovers = 3;
const password = "a password";
const writerPath = "/program/writer.py";
const patience = { deadlineMs: 120_000, everyMs: 100 };

interface Sample {
  readonly rate: number;
  readonly pausesMs: readonly number[];
}

/** Each round founds two databases of three members in plain containers: one archives its log, one does not. */
export async function runPostgresArchiveBench(rounds: number): Promise<Figure[]> {
  const image = await ensurePostgresImage(console.error);
  const [plain, archiving]: [Sample[], Sample[]] = [[], []];
  await withScratch(async (signal) => {
    for (let round = 0; round < rounds; round++)
      // The order changes, so that a drift of the machine favours neither.
      for (const pointInTime of round % 2 === 0 ? [false, true] : [true, false])
        (pointInTime ? archiving : plain).push(await measure(image, pointInTime, signal));
  });
  return figuresOf(plain, archiving);
}

async function measure(image: string, pointInTime: boolean, signal: AbortSignal): Promise<Sample> {
  const declared = definitionOf({ image, password, pointInTime });
  const text = readFileSync(join(repository, "test/e2e/postgres-writer.py"), "utf8");
  const definition = {
    ...declared,
    files: [...(declared.files ?? []), { path: writerPath, text }],
  };
  const db = new PostgresMembers();
  try {
    await db.up();
    for (const member of all) await db.start(member, definition);
    await db.ready(...all);
    const rate = await rateOf(db, signal);
    const pausesMs: number[] = [];
    while (pausesMs.length < switchovers) {
      const primary = await db.primary();
      pausesMs.push(await pauseOf(db, primary, signal));
      await db.stop(primary);
      await db.start(primary, definition);
      await db.ready(...all);
    }
    console.error(`pointInTime ${pointInTime}: ${rate} a second, pauses of ${pausesMs.join()} ms`);
    return { rate, pausesMs };
  } finally {
    await db.down();
  }
}

async function rateOf(db: PostgresMembers, signal: AbortSignal): Promise<number> {
  await db.exec(0, "pgbench", "--initialize", "--scale=10", "--quiet", "postgres");
  await db.sql(0, "create table rows (id uuid primary key)", "checkpoint");
  const waiting = "select count(*) from pg_ls_archive_statusdir() where name like '%.ready'";
  for (const member of all)
    await waitFor("the archiver", { ...patience, signal }, async () => {
      return (await db.sql(member, waiting)) === "0";
    });
  const output = await db.exec(0, ...pgbench.split(" "));
  return Math.round(Number(/tps = ([\d.]+)/.exec(output)?.[1]));
}

/** From the last commit on the primary to the first on its successor. The client tries each member. */
async function pauseOf(db: PostgresMembers, primary: number, signal: AbortSignal): Promise<number> {
  const env = [
    `PGHOST=${all.map((member) => db.address(member)).join()}`,
    ...["PGTARGETSESSIONATTRS=read-write", `PGPASSWORD=${password}`],
  ];
  const client = db.container((primary + 1) % all.length);
  const writer = spawn("docker", ["exec", "-i", client, "env", ...env, "python3", writerPath], {
    stdio: ["pipe", "pipe", "inherit"],
  });
  const ended = once(writer, "close");
  const commits: { server: string; atS: number }[] = [];
  createInterface(writer.stdout).on("line", (line) => {
    const [, server = "", time] = line.split(" ");
    commits.push({ server, atS: Number(time) });
  });
  const elsewhere = (): number => commits.findIndex(({ server }) => server !== db.address(primary));
  try {
    await waitFor("a commit", { ...patience, signal }, () => commits.length > 0);
    await db.prepareStop(primary);
    await waitFor("a commit on the successor", { ...patience, signal }, () => elsewhere() > 0);
  } finally {
    writer.stdin.end();
    await ended;
  }
  const [before, after] = commits.slice(elsewhere() - 1);
  return Math.round(((after?.atS ?? NaN) - (before?.atS ?? NaN)) * 1000);
}

function figuresOf(plain: readonly Sample[], archiving: readonly Sample[]): Figure[] {
  const rates = plain.map(({ rate }) => rate);
  const pausesMs = plain.flatMap((one) => one.pausesMs);
  const name = "without archiving";
  return [
    {
      name: "pgbench with archiving, transactions a second",
      unit: "",
      samples: archiving.map(({ rate }) => rate),
      peer: { name, samples: rates },
    },
    {
      name: "the same, as a part of the rate without",
      unit: "",
      samples: archiving.map(({ rate }, round) => rate / (rates[round] ?? NaN)),
      least: 0.9,
    },
    {
      name: "writes pause in a switchover, with archiving",
      unit: "ms",
      samples: archiving.flatMap((one) => one.pausesMs),
      // The noise is the range of the pauses without archiving.
      goal: median(pausesMs) + Math.max(...pausesMs) - Math.min(...pausesMs),
      peer: { name, samples: pausesMs },
    },
  ];
}
