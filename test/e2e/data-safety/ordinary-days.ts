/**
 * Plays over 100 steps in a seeded order, and checks all data after each. `COVEY_SEED` chooses the seed.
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
  "write files": { times: 25, play: (operator) => operator.writeFiles() },
  "write rows": { times: 22, play: (operator) => operator.writeRows() },
  "back up files": { times: 9, play: (operator) => operator.backUp("files") },
  "back up rows": { times: 5, play: (operator) => operator.backUp("db") },
  move: { times: 6, play: (operator) => operator.move() },
  "restore files": { times: 4, play: (operator) => operator.restore("files") },
  "restore rows": { times: 2, play: (operator) => operator.restore("db") },
  "restore rows to a time": { times: 2, play: (operator) => operator.restoreToTime() },
  "drill rows": { times: 2, play: (operator) => operator.drill() },
  "restore and undo": { times: 2, play: (operator) => operator.restoreAndUndo() },
  "go back to a snapshot": { times: 2, play: (operator) => operator.snapshotAndGoBack() },
  "delete old copies": { times: 3, play: (operator) => operator.deleteOldCopies(), mayFail: true },
  "restore a mistyped id of files": {
    times: 1,
    play: (operator) => operator.restoreMistyped("files"),
    mayFail: true,
  },
  "restore a mistyped id of rows": {
    times: 1,
    play: (operator) => operator.restoreMistyped("db"),
    mayFail: true,
  },
  rename: { times: 3, play: (operator) => operator.rename() },
  grow: { times: 3, play: (operator) => operator.grow() },
  "change members": { times: 3, play: (operator) => operator.changeMembers() },
  "kill a backup of files": {
    times: 2,
    play: (operator) => operator.killBackup("files"),
    mayFail: true,
  },
  "kill a backup of rows": {
    times: 1,
    play: (operator) => operator.killBackup("db"),
    mayFail: true,
  },
  "unplug the repository": {
    times: 1,
    play: (operator) => operator.backUpUnplugged("files"),
    mayFail: true,
  },
  "kill the host of the files": { times: 1, play: (operator) => operator.killHost("files") },
  "kill the host of the primary": { times: 1, play: (operator) => operator.killHost("db") },
  "leave a replica behind": { times: 1, play: (operator) => operator.leaveReplicaBehind() },
  "destroy and deploy": { times: 1, play: (operator) => operator.destroyAndDeploy() },
  "lose all disks": { times: 1, play: (operator) => operator.rebuild() },
  "restore an old password": { times: 1, play: (operator) => operator.changePasswordAndRestore() },
  "remove the database": { times: 1, play: (operator) => operator.removeAndDeclareDatabase() },
  "rename PostgreSQL": { times: 1, play: (operator) => operator.renamePostgres() },
};

/** A bucket cannot be unplugged, and is lost with the disks of its own cluster. */
const needFolders = ["unplug the repository", "lose all disks"];
const needRecovery = ["restore rows to a time", "drill rows"];

function shuffledSteps(random: SeededRandom, { ceph, recovers }: Programs): string[] {
  return Object.entries(steps)
    .filter(([name]) => !ceph || !needFolders.includes(name))
    .filter(([name]) => recovers === true || !needRecovery.includes(name))
    .flatMap(([name, { times }]) =>
      Array.from({ length: times }, () => ({ name, at: random.next() })),
    )
    .sort((a, b) => a.at - b.at)
    .map(({ name }) => name);
}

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

export class OrdinaryDays {
  private site: Site | undefined;
  private hasPassed = false;

  /** `title` is part of the seed, so each test plays another order. */
  async expectNoLoss(title: string, programs: Programs): Promise<void> {
    const seed = process.env["COVEY_SEED"] ?? "1";
    const random = new SeededRandom(`${title} ${seed}`);
    const names =
      process.env["COVEY_STEPS"]?.split(",") ?? shuffledSteps(random.fork("order"), programs);
    process.stderr.write(`data-safety: ${names.length} steps with ${title}, seed ${seed}\n`);
    const site = new Site(programs);
    this.site = site;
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
    this.hasPassed = true;
  }

  async end(): Promise<void> {
    if (this.site && !this.hasPassed) process.stderr.write(await this.site.evidence());
    await this.site?.place.down();
  }
}
