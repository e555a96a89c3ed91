/**
 * Plays 100 steps in a seeded order, and checks all data after each. `COVEY_SEED` chooses the seed.
 * `COVEY_STEPS` lists the steps to play instead, such as `write files,move`.
 */
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { Checker } from "./checker";
import { isLoud, Operator } from "./operator";
import { type Programs, Site } from "./site";

interface Step {
  readonly times: number;
  readonly play: (operator: Operator) => Promise<void>;
  /** A step without a fault must succeed, or a Covey that refuses everything would pass. */
  readonly mayFail?: true;
}

const steps: Readonly<Record<string, Step>> = {
  "write files": { times: 25, play: (it) => it.writeFiles() },
  "write rows": { times: 22, play: (it) => it.writeRows() },
  "back up files": { times: 9, play: (it) => it.backUp("files") },
  "back up rows": { times: 5, play: (it) => it.backUp("db") },
  move: { times: 6, play: (it) => it.move() },
  "restore files": { times: 4, play: (it) => it.restore("files") },
  "restore rows": { times: 2, play: (it) => it.restore("db") },
  "restore and undo": { times: 2, play: (it) => it.restoreAndUndo() },
  "go back to a snapshot": { times: 2, play: (it) => it.snapshotAndGoBack() },
  "delete old copies": { times: 3, play: (it) => it.deleteOldCopies(), mayFail: true },
  "restore a mistyped id of files": {
    times: 1,
    play: (it) => it.restoreMistyped("files"),
    mayFail: true,
  },
  "restore a mistyped id of rows": {
    times: 1,
    play: (it) => it.restoreMistyped("db"),
    mayFail: true,
  },
  rename: { times: 3, play: (it) => it.rename() },
  grow: { times: 3, play: (it) => it.grow() },
  "change members": { times: 3, play: (it) => it.changeMembers() },
  "kill a backup of files": { times: 2, play: (it) => it.killBackup("files"), mayFail: true },
  "kill a backup of rows": { times: 1, play: (it) => it.killBackup("db"), mayFail: true },
  "unplug the repository": { times: 1, play: (it) => it.backUpUnplugged("files"), mayFail: true },
  "kill the host of the files": { times: 1, play: (it) => it.killHost("files") },
  "kill the host of the primary": { times: 1, play: (it) => it.killHost("db") },
  "leave a replica behind": { times: 1, play: (it) => it.leaveReplicaBehind() },
  "destroy and deploy": { times: 1, play: (it) => it.destroyAndDeploy() },
  "lose all disks": { times: 1, play: (it) => it.rebuild() },
};

function shuffledSteps(random: SeededRandom): string[] {
  return Object.entries(steps)
    .flatMap(([name, { times }]) =>
      Array.from({ length: times }, () => ({ name, at: random.next() })),
    )
    .sort((a, b) => a.at - b.at)
    .map(({ name }) => name);
}

/** Declares the tests. `title` is part of the seed, so each file plays another order. */
export function playOrdinaryDays(title: string, prepare: () => Promise<Programs>): void {
  const seed = process.env["COVEY_SEED"] ?? "1";
  const random = new SeededRandom(`${title} ${seed}`);
  const names = process.env["COVEY_STEPS"]?.split(",") ?? shuffledSteps(random.fork("order"));
  let site: Site | undefined;
  let hasPassed = false;
  afterAll(async () => {
    if (site && !hasPassed) process.stderr.write(await site.evidence());
    await site?.place.down();
  }, 300_000);

  async function play(operator: Operator, name: string): Promise<string> {
    const step = steps[name];
    if (!step)
      throw new Error(`there is no step '${name}'; there are: ${Object.keys(steps).join(", ")}`);
    try {
      await step.play(operator);
      return "done";
    } catch (error) {
      if (!step.mayFail || !isLoud(error)) throw error;
      return `failed loudly (${error.result.stderr.trim().split("\n").at(-1) ?? ""})`;
    }
  }

  it(`loses no data in ${names.length} steps with ${title}, seed ${seed}`, async () => {
    site = new Site(await prepare());
    await site.up();
    const checker = new Checker(site);
    const operator = new Operator(site, checker, random);
    await operator.begin();
    await checker.expectAll();
    for (const [index, name] of names.entries()) {
      const startedMs = performance.now();
      process.stderr.write(`data-safety: step ${index + 1}, ${name}: `);
      const outcome = await play(operator, name);
      await checker.expectAll();
      const seconds = Math.round((performance.now() - startedMs) / 1000);
      process.stderr.write(`${outcome}; all data is there (${seconds} s)\n`);
    }
    hasPassed = true;
  }, 7_200_000);
}
