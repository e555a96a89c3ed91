/**
 * Cuts the power of either node at each step of a round and of a takeover, under a program that writes
 * numbered files, a git repository and SQLite. Each node has a disk of its own, which loses all
 * writes that have not reached it.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { attempt, run } from "../../../scripts/command";
import { waitFor, waitToPass } from "../../../scripts/wait";
import type * as RunProgram from "../../src/adapters/system/run-program";
import type * as Files from "../../src/lib/files/index";
import type { VolumeForm } from "../../src/model/volume/volume";
import { describeWith, powerCutProbe } from "../needs";
import { described } from "./awkward-files";
import { dataOf, type Held, promote, round, type StandbyNode, startNodes } from "./standby-node";

jest.setTimeout(1_200_000);

/** A step is a program that a node runs, or a record that it writes. */
const mockSteps = {
  /** The folder of the node whose steps count. */
  place: "",
  left: Infinity,
  running: 0,
  isOver: false,
  cut: (): Promise<void> => Promise.resolve(),
  async take<T>(subject: string, work: () => Promise<T>): Promise<T> {
    const counts = subject.includes(this.place);
    if (counts && this.left-- === 0) await this.cut();
    if (counts && this.isOver) throw new Error("the power is cut");
    this.running++;
    return work().finally(() => this.running--);
  },
};

jest.mock("../../src/adapters/system/run-program", () => {
  const real = jest.requireActual<typeof RunProgram>("../../src/adapters/system/run-program");
  const runProgram: typeof real.runProgram = (...all) =>
    mockSteps.take(all[0].join(), () => real.runProgram(...all));
  return { ...real, runProgram };
});
jest.mock("../../src/lib/files/index", () => {
  const real = jest.requireActual<typeof Files>("../../src/lib/files/index");
  const replaceFile: typeof real.replaceFile = (...all) =>
    mockSteps.take(all[0], () => real.replaceFile(...all));
  return { ...real, replaceFile };
});

const folder = fs.mkdtempSync(join(tmpdir(), "covey-standby-power-"));
/** The disks' files are on a file system of their own, which stands still while one is read. */
const shelf = join(folder, "shelf");
const volumes = ["files", "db"];

let started: Awaited<ReturnType<typeof startNodes>>;
let writer: ChildProcess | undefined;
/** The last number that the writer has committed. */
let written = 0;

const diskOf = ({ name }: StandbyNode) => ({ file: join(shelf, name), place: join(folder, name) });

async function mountNew(file: string, place: string, size: string, type: string): Promise<void> {
  fs.mkdirSync(place, { recursive: true });
  fs.rmSync(file, { force: true });
  await run("truncate", ["--size", size, file]);
  await run(`mkfs.${type}`, ["-q", file]);
  await run("mount", ["-o", "loop", file, place]);
}

async function withDisks(form: VolumeForm): Promise<[StandbyNode, StandbyNode]> {
  for (const node of started.nodes) {
    const { file, place } = diskOf(node);
    await unmountAll(place);
    await mountNew(file, place, "400M", form === "btrfs" ? "btrfs" : "ext4");
    node.boot();
  }
  return started.nodes as [StandbyNode, StandbyNode];
}

async function unmountAll(place: string): Promise<void> {
  await waitToPass(`${place} to be unmounted`, 60_000, async () => {
    const places = fs
      .readFileSync("/proc/mounts", "utf8")
      .split("\n")
      .map((line) => line.split(" ")[1] ?? "");
    for (const one of places.filter((one) => one.startsWith(place)).reverse())
      await run("umount", [one]);
  });
}

/** Runs the work, and cuts the node's power before its step of that number. Resolves to whether it did. */
async function withPowerCut(node: StandbyNode, step: number, work: () => Promise<unknown>) {
  const { file, place } = diskOf(node);
  const left = join(folder, "left");
  let cutting: Promise<void> | undefined;
  const cut = async (): Promise<void> => {
    mockSteps.isOver = true;
    await run("fsfreeze", ["--freeze", shelf]);
    await run("cp", ["--sparse=always", file, left]).finally(() =>
      run("fsfreeze", ["--unfreeze", shelf]),
    );
  };
  Object.assign(mockSteps, { place, left: step, cut: () => (cutting = cut()) });
  await work().catch((error: unknown) => cutting ?? Promise.reject(error as Error));
  mockSteps.left = Infinity;
  await (cutting ?? cut());
  await stopWriter();
  await waitFor("the programs to end", () => mockSteps.running === 0);
  await unmountAll(place);
  await run("cp", ["--sparse=always", left, file]);
  await run("mount", ["-o", "loop", file, place]);
  mockSteps.isOver = false;
  for (const one of started.nodes) one.boot();
  return cutting !== undefined;
}

async function startWriter(sources: readonly Held[]): Promise<void> {
  const folders = await Promise.all(sources.map(dataOf));
  const child = spawn("python3", [join(__dirname, "writer.py"), ...folders], {
    detached: true,
    stdio: ["ignore", "pipe", "inherit"],
  });
  const group = child.pid ?? NaN;
  writer = child;
  child.stdout.on(
    "data",
    (text: Buffer) => (written = Number(text.toString().trim().split("\n").at(-1))),
  );
  const spec = { id: "t", volumes: volumes.map((volume) => ({ volume, member: 0 })) };
  (sources[0] as Held).node.tasks = {
    list: () => Promise.resolve(writer ? [{ id: "c", state: "running", spec } as never] : []),
    pause: async (_, isPaused) => {
      if (writer !== child) return;
      process.kill(-group, isPaused ? "SIGSTOP" : "SIGCONT");
      if (isPaused)
        await waitFor("the writer to stop", async () => !/^[^TZ]/m.test(await statesOf(group)));
    },
  };
  await once(child.stdout, "data");
}

async function statesOf(group: number): Promise<string> {
  return (await attempt("ps", ["-o", "state=", "--sid", String(group)])).stdout.trim();
}

async function stopWriter(): Promise<void> {
  const group = writer?.pid;
  if (group === undefined) return;
  writer = undefined;
  process.kill(-group, "SIGKILL");
  await waitFor("the writer to end", async () => !/^[^Z]/m.test(await statesOf(group)));
}

/** Both volumes hold one moment of the writer's loop, and all that it had committed before `least`. */
async function expectOneMoment(copies: readonly Held[], least: number): Promise<void> {
  const [files = "", db = ""] = await Promise.all(copies.map(dataOf));
  const query = "pragma integrity_check; select count(*), max(number) from numbers";
  const [check, counts = ""] = (await run("sqlite3", [join(db, "numbers.db"), query]))
    .trim()
    .split("\n");
  const [rows = NaN, last] = counts.split("|").map(Number);
  await run("git", ["-C", files, "fsck", "--strict"]);
  const committed = Number(await run("git", ["-C", files, "log", "-1", "--format=%s"]));
  const names = fs.readdirSync(files).filter((name) => name.endsWith(".txt"));
  const numbers = names.map((_, index) => fs.readFileSync(join(files, `${index + 1}.txt`), "utf8"));
  expect([check, last, numbers]).toEqual(["ok", rows, names.map((_, index) => String(index + 1))]);
  expect([
    [0, 0],
    [1, 0],
    [1, 1],
  ]).toContainEqual([names.length - rows, committed - rows]);
  expect(rows).toBeGreaterThanOrEqual(least);
}

/** The standby copies take over after the cut. Resolves to whether the node had a step of that number. */
async function trial(form: VolumeForm, victim: string, step: number): Promise<boolean> {
  const [from, to] = await withDisks(form);
  const pairs: [Held, Held][] = [];
  for (const volume of volumes)
    pairs.push([await from.make(volume, form), await to.make(volume, form, { isStandby: true })]);
  await startWriter(pairs.map(([source]) => source));
  let least = written;
  expect((await round(pairs)).failure).toBeUndefined();
  const isCut = await withPowerCut(victim === "source" ? from : to, step, async () => {
    const before = written;
    const { failure } = await round(pairs);
    if (failure !== undefined) throw new Error(failure);
    least = before;
  });
  const takeOver = async (): Promise<Held[]> => {
    const copies: Held[] = [];
    for (const [, standby] of pairs) copies.push(await promote(standby));
    return copies;
  };
  // A takeover has up to 16 steps, if it must complete an interrupted round.
  await withPowerCut(to, step % 17, takeOver);
  const copies = await takeOver();
  await expectOneMoment(copies, least);
  return isCut;
}

describeWith("root, loop devices and btrfs", powerCutProbe, "a standby copy", () => {
  beforeAll(async () => {
    await mountNew(join(folder, "shelf.img"), shelf, "2G", "ext4");
    started = await startNodes(
      "127.79.1.79",
      ["n1", "n2"].map((name) => join(folder, name, "volumes")),
    );
  });

  afterEach(async () => {
    await stopWriter();
    for (const node of started.nodes) await unmountAll(diskOf(node).place);
  });

  afterAll(async () => {
    await started.close();
    await unmountAll(folder);
    fs.rmSync(folder, { recursive: true });
  });

  it("of one btrfs volume pauses no task, and finds no change in a volume that rests", async () => {
    const [from, to] = await withDisks("btrfs");
    const pair = [
      await from.make("files", "btrfs"),
      await to.make("files", "btrfs", { isStandby: true }),
    ] as const;
    await startWriter([pair[0], await from.make("db", "btrfs")]);
    const { failure, pauseMs } = await round([pair]);
    expect([failure, pauseMs]).toEqual([undefined, undefined]);
    await stopWriter();
    const prepare = jest.spyOn(to.driver.standby, "prepare");
    await waitFor("a round without changes", 60_000, async () => {
      prepare.mockClear();
      return (await round([pair])).failure === undefined && prepare.mock.calls.length === 0;
    });
    expect(described(await dataOf(pair[1]))).toEqual(described(await dataOf(pair[0])));
    await from.removeAll();
  });

  const cases = (["directory", "image", "btrfs"] as const).flatMap((form) =>
    ["source", "standby"].map((victim) => [form, victim] as const),
  );

  it.each(cases)(
    "of the form %s holds a state that existed when the %s loses power",
    async (form, victim) => {
      let step = 0;
      while (await trial(form, victim, step)) step++;
      process.stderr.write(`standby-power: ${form}, ${step} steps of the ${victim}\n`);
      expect(step).toBeGreaterThan(10);
    },
  );
});
