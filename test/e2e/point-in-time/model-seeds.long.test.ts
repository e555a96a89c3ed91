/** Ten stories of the model of recovery, on the real PostgreSQL with the real restic. */
import { Size } from "@covey/constructs";
import { coveredPeriods } from "../../../agent/src/contract/text/backup-list";
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { type Event, storyOf } from "../../../agent/test/recovery/stories";
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { RealOperator } from "./real-operator";

jest.setTimeout(7_200_000);

const place = new LabCluster({ voters: 1, memory: Size.gibibytes(8), diskMib: 65_536 });
let image = "";

const steps: Record<Event, (user: RealOperator, random: SeededRandom) => Promise<unknown>> = {
  write: (user) => user.write(),
  async "write a segment"(user) {
    await user.write();
    await user.sql("select pg_switch_wal()");
    await user.write();
  },
  "overflow the archive": (user) => user.overflow(),
  "back up": (user) => user.backUp(),
  "back up in vain": (user) =>
    user.withoutRepository(() => expect(user.backUp()).rejects.toThrow("backup-")),
  "fail over": (user) => user.failOver(),
  snapshot: (user) => place.covey("volumes", "snapshot", user.name, "--member", "0"),
  async "restore a snapshot"(user) {
    const { id } = (await user.first()).snapshots.at(-1) ?? {};
    if (id) await user.restore("--snapshot", id, "--member", "0");
  },
  async "restore a backup"(user, random) {
    await user.restore("--backup", random.pick(await user.backups()).id);
  },
  "restore without a repository afterwards": (user) => user.restoreAndLoseRepository(),
  "restore a time": (user, random) => user.restoreTo(random.pick(user.truth), false),
  async undo(user) {
    const { id } = (await user.first()).oldCopies.at(-1) ?? {};
    if (id) await user.restore("--copy", id, "--member", "0");
  },
  "make a mistake": (user) => user.undoMistake("small"),
  "make a large mistake": (user) => user.undoMistake("large"),
  "fill the volume": (user) => user.undoMistake("filling"),
};

beforeAll(async () => {
  const [postgres, restic] = [
    await ensurePostgresImage(() => undefined),
    await ensureResticImage(() => undefined),
  ];
  await place.up(3, [postgres, restic]);
  image = place.image(postgres);
  // One deploy starts five PostgreSQLs.
  place.project.deadlineMs = 900_000;
  place.options = { ...place.options, backup: place.repository(restic) };
});
afterAll(() => place.down());

const seeds =
  process.env["COVEY_SEED"]?.split(",") ?? Array.from({ length: 10 }, (_, n) => `${n + 1}`);

// A story waits most of the time, so five run at once, each on a PostgreSQL of its own.
const rounds = seeds.flatMap((_, n) => (n % 5 === 0 ? [seeds.slice(n, n + 5)] : []));

describe.each(rounds.map((round) => [round]))("the seeds %j", (round) => {
  const plays = new Map<string, Promise<void>>();

  beforeAll(async () => {
    const users = round.map((seed) => new RealOperator(place, `db${seed}`, storyOf(seed).members));
    expectDone(
      await place.deploy((cluster) => {
        users.forEach((user, n) => user.declare(cluster, image, 5432 + n));
      }),
    );
    round.forEach((seed, n) => plays.set(seed, play(seed, users[n]!)));
    await Promise.allSettled(plays.values());
  });

  it.each(round)("is exact in the story of COVEY_SEED=%s", (seed) =>
    expect(plays.get(seed)).resolves.toBeUndefined(),
  );
});

async function play(seed: string, user: RealOperator): Promise<void> {
  const [{ story }, random] = [storyOf(seed), new SeededRandom(seed)];
  await user.sql("create table rows (n serial)");
  const periods = async () => coveredPeriods(await user.backups());
  let known = await periods().catch(() => []);
  for (const [number, event] of (["write", "back up", ...story] as const).entries()) {
    const step = `step ${number}, ${event}`;
    process.stderr.write(`model-seeds: seed ${seed}, ${step}\n`);
    await steps[event](user, random.fork(`${number}`)).catch(async (error: unknown) => {
      process.stderr.write(`model-seeds: seed ${seed} fails: ${String(error)}\n`);
      process.stderr.write(await place.evidence([`logs ${user.name} --tail 40`]));
      throw error;
    });
    if (number === 0) continue;
    const now = await periods();
    const lost = known.filter(
      (was) => !now.some((one) => one.from <= was.from && was.until <= one.until),
    );
    if (event !== "back up") expect([step, lost]).toEqual([step, []]);
    known = now;
  }
  // Each restore takes half a minute, so three of the covered moments stand for all.
  const covered = user.truth.filter(({ time }) =>
    known.some(
      ({ from, until }) =>
        Date.parse(from) < Date.parse(time) && Date.parse(time) < Date.parse(until),
    ),
  );
  for (let left = Math.min(3, covered.length); left > 0; left--)
    await user.restoreTo(random.pick(covered), true);
}
