/**
 * Predict, kill, compare: each server of the program without flags loses its power in turn, while Redmine
 * takes uploads and Gitea commits. Whatever `covey what-if` has said is held against what happens.
 */
import type { Effect } from "../../../agent/src/contract/what-if";
import type { LabHost } from "../../../scripts/lab/lab-host";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { ensureGiteaImage, ensureRedmineImage } from "../no-flags/images";
import { Project } from "../no-flags/project";
import { giteaOf, redmineOf, writeFiles } from "../no-flags/sites";
import { TutorialReader } from "../tutorial-reader";
import { apps, Writer } from "./writers";

jest.setTimeout(1_800_000);

const settles = { deadlineMs: 400_000, everyMs: 2000 };
const say = (line: string) => process.stderr.write(`what-if: ${line}\n`);
let reader: TutorialReader;
let writers: Writer[] = [];
let takeovers = 0;

beforeAll(async () => {
  reader = await TutorialReader.create();
  const project = new Project(reader);
  await ensureRedmineImage();
  await ensureGiteaImage();
  await reader.setUp({ cloud: false, outside: "h4", diskMib: 40_960 });
  await project.create();
  await writeFiles(reader);
  await project.deploy();
  for (const site of [redmineOf(reader), giteaOf(reader)]) await site.setUp();
});

afterEach(() => Promise.all(writers.map((one) => one.stop())));
afterAll(() => reader.leave());

function isWhole(): Promise<void> {
  return waitToPass("a whole cluster", settles, async () => {
    expect(await reader.covey.json("problems")).toEqual([]);
    for (const { phase } of await reader.covey.json("services")) expect(phase).toBe("running");
  });
}

/** Resolves when each standby copy holds a write of this round. */
async function startWriters(door: LabHost, prefix: string): Promise<void> {
  const ca = await reader.type("cat ~/root.crt");
  writers = apps.map((app) => new Writer(app, { address: door.address, ca }, prefix));
  await waitToPass("copies with new writes", settles, async () => {
    const volumes = await reader.covey.json("volumes");
    for (const { app, confirmed } of writers) {
      const copy = volumes.find(({ spec }) => spec.name === app.volume)?.members[0]?.standby?.copy;
      expect(copy?.atMs).toBeGreaterThan(confirmed[0]?.confirmedMs ?? Infinity);
    }
  });
}

const writesAgain = (writer: Writer, sinceMs: number) =>
  waitFor(`${writer.app.service} to take a write`, settles, () => writer.firstAfter(sinceMs));

interface Death {
  readonly node: string;
  /** Just before the question, whose answer came just before the death. */
  readonly askedMs: number;
  readonly diedMs: number;
  readonly effectOn: (name: string) => Effect | undefined;
}

async function predictAndKill(victim: LabHost): Promise<Death> {
  const nodes = await reader.covey.json("nodes");
  const node = nodes.find(({ address }) => address === victim.address)?.name ?? "";
  say(await reader.type(`npx covey what-if ${node}`));
  const askedMs = Date.now();
  const { scenarios } = await reader.covey.json("what-if", node);
  await victim.kill();
  const effectOn = (name: string) => scenarios[0]?.effects.find((one) => one.name === name);
  return { node, askedMs, diedMs: Date.now(), effectOn };
}

/** Resolves when all that should return by itself has done so, to the writers that wait for a person. */
async function compareOutages({ node, diedMs, effectOn }: Death): Promise<Writer[]> {
  const isDown = (name: string) => effectOn(name)?.outcome === "down";
  await waitToPass("the services that need nobody", settles, async () => {
    const tasks = await reader.covey.json("tasks");
    const living = tasks.filter((one) => one.node !== node && one.state === "TASK_RUNNING");
    const nodes = await reader.covey.json("nodes");
    expect(nodes.find(({ name }) => name === node)?.status).toBe("dead");
    for (const { spec } of await reader.covey.json("services"))
      expect([spec.name, living.some(({ service }) => service === spec.name)]).toEqual([
        spec.name,
        !isDown(spec.name),
      ]);
  });
  for (const writer of writers.filter(({ app }) => !isDown(app.service))) {
    const { confirmedMs } = await writesAgain(writer, diedMs);
    say(`${writer.app.service} took a write ${confirmedMs - diedMs} ms after the death`);
  }
  const waiting = writers.filter(({ app }) => isDown(app.service));
  for (const writer of waiting) expect(writer.firstAfter(diedMs)).toBeUndefined();
  return waiting;
}

async function compareLosses({ askedMs, effectOn }: Death): Promise<void> {
  for (const writer of writers) {
    const { service, volume } = writer.app;
    const isUntouched = (effectOn(service)?.outcome ?? "stays-up") === "stays-up";
    if (isUntouched) expect([service, writer.failedMs]).toEqual([service, []]);
    const { loss } = effectOn(volume) ?? {};
    expect(loss?.kind ?? "since-standby").toBe("since-standby");
    const safeBeforeMs = loss ? askedMs - (loss.ageMs ?? 0) : Infinity;
    const lost = await writer.lost();
    say(`${service} lost ${lost.length} of ${writer.confirmed.length} confirmed writes`);
    expect(lost.filter(({ confirmedMs }) => confirmedMs < safeBeforeMs)).toEqual([]);
    // The copy holds the first write of the round, whatever the prediction allows.
    expect(lost).not.toContain(writer.confirmed[0]);
  }
}

/** The returned node keeps the lost writes aside, until a person does what the problem says. */
async function dropNewerData(volume: string): Promise<void> {
  const { message } = await waitFor("the returned node's data", settles, async () =>
    (await reader.covey.json("problems")).find(
      ({ name, cause }) => name === volume && cause === "newer-data",
    ),
  );
  await reader.type(`npx ${/covey volumes rm [^']+/.exec(message)?.[0]}`);
}

it.each([0, 1, 2])("the death of server %i costs what was predicted", async (index) => {
  const [victim, door] = [reader.servers[index]!, reader.servers[(index + 1) % 3]!];
  await isWhole();
  await startWriters(door, `round${index}`);
  const death = await predictAndKill(victim);
  const waiting = await compareOutages(death);
  if (waiting.length > 0) {
    for (const { app } of waiting)
      expect(death.effectOn(app.volume)?.recovery).toContain(`covey forget ${death.node}`);
    const forgottenMs = Date.now();
    say(await reader.type(`npx covey forget ${death.node}`));
    for (const writer of waiting) {
      const { confirmedMs } = await writesAgain(writer, death.diedMs);
      say(
        `${writer.app.service} took a write ${confirmedMs - forgottenMs} ms after 'covey forget'`,
      );
      takeovers++;
    }
  }
  await Promise.all(writers.map((one) => one.stop()));
  await compareLosses(death);
  await reader.type("npx covey exec gitea git -C /data/data/gitea-repositories/ann/work.git fsck");
  await reader.lab.boot(victim.name);
  for (const { app } of waiting) await dropNewerData(app.volume);
});

it("has taken over both volumes, and is whole again", async () => {
  expect(takeovers).toBeGreaterThanOrEqual(apps.length);
  await isWhole();
});
