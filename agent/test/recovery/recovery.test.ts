/**
 * A seeded model of recovery. The master, the nodes, the command, the scripts of backups and PostgreSQL's
 * archive are the real ones. restic and the database's server are stand-ins.
 */
import { SeededRandom } from "../fakes/seeded-random";
import { describeWith, pythonProbe } from "../needs";
import { someOf } from "../share";
import { Operator, type Period, segmentSizes } from "./operator";
import { type Event, type Story, storyOf } from "./stories";

jest.setTimeout(600_000);

type Step = (user: Operator, random: SeededRandom) => Promise<unknown>;

const steps = {
  write: (user, random) => user.write(random.pick([1, 3])),
  async "write a segment"(user) {
    await user.write(1);
    user.db.fillSegment(segmentSizes.usual);
    await user.write(1);
  },
  async "overflow the archive"(user) {
    for (let left = 7; left > 0; left--) user.db.fillSegment(segmentSizes.large);
    await user.write(2);
  },
  "back up": (user) => user.run("backup-db").then(() => user.settle()),
  async "back up in vain"(user) {
    user.db.isRepositoryReachable = false;
    expect((await user.run("backup-db")).state).toBe("failed");
    user.db.isRepositoryReachable = true;
  },
  async "fail over"(user, random) {
    user.db.failOver(random.pick(user.db.members()));
    await user.settle();
  },
  snapshot: (user) => user.act({ action: "snapshot", member: 0 }),
  async "restore a snapshot"(user) {
    const { id } = user.cluster.member("db").snapshots.at(-1) ?? {};
    if (id) await user.act({ action: "restore-snapshot", id, member: 0 });
  },
  async "restore a backup"(user, random) {
    await user.act({ action: "restore-backup", id: random.pick(user.backups()).id });
  },
  async "restore without a repository afterwards"(user) {
    await user.cluster.act("db", { action: "restore-backup", id: "latest" });
    await user.cluster.until("the switch", () => !user.cluster.member("db").staging);
    Object.assign(user.db, { isRepositoryReachable: false, unsavedBytes: Infinity });
    await user.settle();
    user.db.isRepositoryReachable = true;
  },
  "restore a time": (user, random) =>
    user.restoreTo(random.pick(user.db.truth).ms + random.pick([-1, 0])),
  async undo(user) {
    const { id } = user.cluster.member("db").oldCopies.at(-1) ?? {};
    if (id) await user.act({ action: "restore-copy", id, member: 0 });
  },
  "make a mistake": (user) => undoMistake(user, 0, false),
  "make a large mistake": (user) => undoMistake(user, 12, false),
  "fill the volume": (user) => undoMistake(user, 12, true),
} satisfies Record<Event, Step>;

async function undoMistake(user: Operator, segments: number, fillsVolume: boolean): Promise<void> {
  await user.write(2);
  await user.cluster.pass(3000);
  const [before, { isPromised }] = [user.nowMs - 1000, user];
  await user.makeMistake(segments, fillsVolume);
  const refusal = await user.restoreTo(before);
  if (isPromised) expect(refusal).toBeUndefined();
  user.db.down.clear();
  await user.settle();
}

const covers = (periods: readonly Period[], ms: number): boolean =>
  periods.some(([from, until]) => from <= ms && ms < until);

/** Plays a story, and holds each new period against what clients saw. */
async function play(seed: string, members: number, story: Story): Promise<Operator> {
  const [user, random] = [(current = new Operator(seed)), new SeededRandom(seed)];
  await user.deploy(members, 2);
  let known: Period[] = [];
  for (const [number, name] of (["write", "back up", ...story] as const).entries()) {
    await steps[name](user, random.fork(`${number}`));
    const periods = user.periods();
    const step = `step ${number}, ${name}`;
    const kept = ([from, to]: Period) => periods.some((one) => one[0] <= from && to <= one[1]);
    if (name !== "back up") expect([step, known.filter((one) => !kept(one))]).toEqual([step, []]);
    // The rows change only at these times, so they stand for all seconds.
    const edges = [
      ...user.db.truth.map(({ ms }) => ms),
      ...periods.flatMap(([a, b]) => [a, b - 1]),
    ];
    for (const ms of edges.filter((one) => covers(periods, one) && !covers(known, one)))
      expect([step, ms, user.tryTime(ms)]).toEqual([step, ms, user.db.rowsAt(ms)]);
    known = periods;
  }
  return user;
}

let current: Operator | undefined;
afterEach(() => current?.leave());

describeWith("Python", pythonProbe, "recovery to a time", () => {
  it.each<[number, Story]>([
    [1, ["snapshot", "write", "restore a snapshot", "write", "back up", "undo", "make a mistake"]],
    [1, ["make a mistake", "make a mistake", "restore a time"]],
    [1, ["write a segment", "fill the volume"]],
    [1, ["write", "back up in vain", "make a large mistake"]],
    [1, ["write", "restore without a repository afterwards", "write", "undo", "write", "back up"]],
    [3, ["write a segment", "fail over", "fill the volume", "undo", "make a large mistake"]],
  ])("is exact with %i members after %j", async (members, story) => {
    expect((await play("story", members, story)).periods()).not.toEqual([]);
  });

  it("names the undo that reaches a time before the restore of a snapshot", async () => {
    const user = await play("undo", 1, ["snapshot", "write"]);
    const { nowMs } = user;
    await user.cluster.pass(1000);
    await user.makeMistake(0, false);
    await steps["restore a snapshot"](user);
    const [, id = ""] = /restore db --copy (\w+)/.exec((await user.restoreTo(nowMs)) ?? "") ?? [];
    await user.act({ action: "restore-copy", id });
    expect(await user.restoreTo(nowMs)).toBeUndefined();
  });

  it("keeps as many backups of the schedule after a restore as before", async () => {
    const user = await play("keep", 1, ["write", "back up", "make a mistake"]);
    const [, second] = user.backups();
    await steps["back up"](user);
    expect(user.backups()[0]?.id).toBe(second?.id);
    for (let left = 2; left > 0; left--) await steps["back up"](user);
    expect(user.backups()).toHaveLength(2);
  });

  it("refuses to keep so few backups that they cover no time", async () => {
    current = new Operator("few");
    await expect(current.deploy(1, 1)).rejects.toThrow("keep 2 or more");
  });

  const only = process.env["COVEY_SEED"];
  const seeds = only ? [only] : Array.from({ length: someOf(15) }, (_, index) => `${index + 1}`);
  it.each(seeds)("is exact in any order of events, with COVEY_SEED=%s", async (seed) => {
    const { members, story } = storyOf(seed);
    const user = await play(seed, members, story);
    expect(user.cluster.rules.broken).toEqual([]);
  });
});
