/** PostgreSQL on five hosts goes back to 20 seeded times with exactly their rows; bad archives and backups fail loudly. */
import { SeededRandom } from "../../../agent/test/fakes/seeded-random";
import { StrictReceivers } from "../../../agent/test/fakes/strict-receivers";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { containersOf, shellIn } from "../lab-containers";
import { type Commit, isoOf, LedgerSite, patience } from "./ledger-site";

jest.setTimeout(900_000);

const seed = process.env["COVEY_SEED"] ?? "1";
const site = new LedgerSite();
const { place } = site;
const { covey, lab } = place;
const receivers = new StrictReceivers();

const events = [
  "a failover",
  "a replaced member",
  "a replica as base",
  "an idle time",
  "an earlier restore",
] as const;
type Event = (typeof events)[number];

/** In microseconds. */
const periods = new Map<Event, readonly [number, number]>();
/** All commits before the first restore, and all that the restored database had in the end. */
const ledgers: Record<"first" | "restored", Commit[]> = { first: [], restored: [] };

const until = (ledger: readonly Commit[], time: number) => ledger.filter(([, at]) => at <= time);
const volume = () => covey.json("volumes why", "db");
const backUp = () => covey("run", "backup-db");
const restoreTo = (time: number) => ["volumes", "restore", "db", "--time", isoOf(time)];

async function during(event: Event, work: () => Promise<unknown>): Promise<void> {
  const from = await site.now();
  await work();
  periods.set(event, [from, await site.now()]);
}

function targetIn(event: Event, round: number): { time: number; ledger: Commit[] } {
  const [from = NaN, to = NaN] = periods.get(event) ?? [];
  const ledger = ledgers[event === "an earlier restore" ? "restored" : "first"];
  const random = new SeededRandom(`point-in-time ${seed} ${event} ${round}`);
  const within = ledger.filter(([, at]) => from < at && at < to);
  // The first two rounds take the very time of a commit, and the microsecond before one.
  const isOnEdge = round <= 2 && within.length > 0;
  const time = isOnEdge ? random.pick(within)[1] - (round - 1) : random.between(from, to);
  return { time: Math.floor(time), ledger };
}

async function replicate(): Promise<void> {
  const states = "select string_agg(sync_state, ' ' order by sync_state) from pg_stat_replication";
  await waitFor("two replicas", patience, async () => (await site.sql(states)) === "async sync");
  for (const member of [0, 1, 2]) await site.sql("select 1", `db--${member}`);
}

async function lastSource(): Promise<number | undefined> {
  return (await covey.json("volumes backups", "db")).at(-1)?.member;
}

/** After a restore, Covey starts a backup by itself. */
async function andItsBackup(work: () => Promise<unknown>): Promise<void> {
  await work();
  const doneMs = Date.now();
  await waitFor("the backup of the restored data", patience, async () => {
    return ((await volume()).lastBackupMs ?? 0) > doneMs;
  });
}

async function deleteOldCopies(): Promise<void> {
  for (const { member, oldCopies } of (await volume()).members)
    for (const { id } of oldCopies.filter(({ doomed }) => !doomed))
      await covey("volumes", "rm", "db", "--member", `${member}`, "--copy", id);
}

/** Takes a backup whose snapshot alone has the harm of `before`, because `after` undoes it. */
async function backUpHarmed(before: string, after: string): Promise<void> {
  const [member] = await containersOf(lab, "db.");
  if (!member) throw new Error("no member runs");
  await shellIn(member, "cat >/tmp/before", before);
  await shellIn(member, "cat >/tmp/after", `${after}\nrm /tmp/before /tmp/after`);
  await backUp();
}

/** Resolves to a time after the last backup, and before a later commit. */
async function timeBetweenRows(): Promise<number> {
  await site.sql("insert into rows values (gen_random_uuid())");
  const time = await site.now();
  await site.sql("insert into rows values (gen_random_uuid())");
  return time;
}

async function expectUntouched(work: () => Promise<unknown>): Promise<void> {
  const state = async () => ({
    started: await site.sql("select pg_postmaster_start_time()"),
    commits: await site.commits(),
  });
  const before = await state();
  await work();
  expect(await state()).toEqual(before);
}

async function expectProblem(cause: string, stands: boolean): Promise<void> {
  await waitToPass(`the problem ${cause} to ${stands ? "begin" : "end"}`, patience, async () => {
    expect((await covey.json("problems")).some((one) => one.cause === cause)).toBe(stands);
  });
}

beforeAll(async () => {
  await site.up();
  await receivers.listen(lab.plan.machine);
  const notify = { receivers: [{ url: receivers.url("json"), format: "json" }] } as const;
  place.options = { ...place.options, notify };
  await site.deploy(3);
  await site.sql("create table rows (id uuid primary key, n bigserial)");
  await replicate();
  site.startWriter();
  await site.moreRows();
});
afterAll(async () => {
  receivers.close();
  await site.down();
});

it("passes the drill that follows its first backup", async () => {
  await backUp();
  await waitToPass("the first drill", patience, async () => {
    expect(await volume()).toMatchObject({ lastRestore: { isDrill: true, isChecked: true } });
  });
  expect(await covey("logs", "restore-db")).toContain("the drill's query passes");
});

it("takes the backup after a failover from a member that has the whole log", async () => {
  expect(await site.sql("select pg_is_in_recovery()", "db--0")).toBe("f");
  const { node = "" } = (await volume()).members[0] ?? {};
  await during("a failover", async () => {
    await site.moreRows();
    await lab.host(node).kill();
    await site.restartWriter();
    await site.moreRows();
  });
  await during("a replaced member", async () => {
    await replicate();
    await site.moreRows();
  });
  expect((await volume()).members[0]?.node).not.toBe(node);
  await lab.boot(node);
  await backUp();
  expect(await site.sql("select pg_is_in_recovery()", `db--${await lastSource()}`)).toBe("t");
  expect((await volume()).hasLogGap).toBeUndefined();
});

it("backs up a replica, and an idle database", async () => {
  await during("a replica as base", () => site.moreRows());
  await site.stopWriter();
  await during("an idle time", async () => {
    await backUp();
    await backUp();
  });
  const sources = (await covey.json("volumes backups", "db")).map(({ member }) => member);
  expect(new Set(sources.slice(-3)).size).toBe(1);
  expect((await covey("volumes", "backups", "db")).match(/--time reaches/g)).toHaveLength(1);
});

it("goes back to the moment before a mistake, with the backup that this needs", async () => {
  site.startWriter();
  await site.moreRows();
  await site.stopWriter();
  ledgers.first = await site.commits();
  const [, time = NaN] = ledgers.first.at(-50) ?? [];
  await site.sql("delete from rows where n > 10");
  await andItsBackup(() => covey(...restoreTo(time)));
  await replicate();
  for (const member of [0, 1, 2])
    expect(await site.commits(`db--${member}`)).toEqual(until(ledgers.first, time));
  site.startWriter();
  await during("an earlier restore", () => site.moreRows());
  await site.stopWriter();
  await backUp();
  ledgers.restored = await site.commits();
});

it("undoes that restore", async () => {
  const { id = "" } = (await volume()).members[0]?.oldCopies.at(-1) ?? {};
  await covey("volumes", "restore", "db", "--copy", id);
  await replicate();
  expect(await site.commits()).toEqual(ledgers.first.filter(([n]) => n <= 10));
});

it("starts a second database from a time", async () => {
  const { time, ledger } = targetIn("a replaced member", 5);
  await site.deploy(1, isoOf(time));
  expect(await site.commits("rescue--primary", 5433)).toEqual(until(ledger, time));
  await backUp();
});

describe("with one member", () => {
  const lastSegment = "name=$(ls /data/archive/*.gz | tail -n 1); echo $name >/tmp/name";
  const hide = `${lastSegment}; mv $name /tmp/hidden`;
  const bringBack = "mv /tmp/hidden $(cat /tmp/name)";

  it("refuses a time without a zone, and one before the first backup, with the periods", async () => {
    for (const time of ["2020-01-01 10:00", "2020-01-01T10:00:00Z"])
      await expect(covey("volumes", "restore", "db", "--time", time)).rejects.toThrow("cover 20");
  });

  it("fails for a missing segment", async () => {
    const time = await timeBetweenRows();
    await backUpHarmed(hide, bringBack);
    await expectUntouched(() => expect(covey(...restoreTo(time))).rejects.toThrow("the replay"));
    expect(await covey("logs", "restore-db")).toContain("The archives lack segment");
  });

  it("fails for a replay that is killed", async () => {
    const time = await timeBetweenRows();
    // The replay waits at the pipe until it is killed.
    await backUpHarmed(`${hide}; mkfifo $name`, bringBack);
    await expectUntouched(async () => {
      const restoring = covey.tries(...restoreTo(time));
      await waitFor("a replay to kill", patience, async () => {
        const [check] = await containersOf(lab, "restore-db.");
        await (check && shellIn(check, "test -e /data/postgres/recovery.signal -a -e /program"));
        return check?.host.shell(`docker kill ${check.id}`);
      });
      const { code, stderr } = await restoring;
      expect([code, stderr]).toEqual([1, expect.stringContaining("the replay")]);
    });
  });

  it("warns of an archive that has overflowed, and refuses the times in its gap", async () => {
    await timeBetweenRows();
    await site.sql("select pg_switch_wal()");
    const noise = "select string_agg(gen_random_uuid()::text, '') from generate_series(1, 2000000)";
    await site.sql(`select pg_logical_emit_message(false, 'noise', (${noise}))`);
    const time = await timeBetweenRows();
    await backUp();
    await expectProblem("log-gap", true);
    await expectUntouched(() =>
      expect(covey(...restoreTo(time))).rejects.toThrow("outside the covered periods"),
    );
  });

  it("fails the drill of a backup that only restic can read, and raises an alert", async () => {
    const zero = "dd if=/dev/zero of=/data/postgres/global/pg_control bs=64 count=1 conv=notrunc";
    await backUpHarmed(`psql -c checkpoint; ${zero}`, "psql -c checkpoint");
    await expectUntouched(() =>
      expect(covey("volumes", "drill", "db")).rejects.toThrow("its service's check failed"),
    );
    await waitFor("the alert", patience, () =>
      receivers.texts("json").some((text) => text.includes("volume db (drill-fails)")),
    );
    await backUp();
    expect(await covey("volumes", "drill", "db")).toContain("passed");
    await expectProblem("drill-fails", false);
  });

  const targets = [1, 2, 3, 4].flatMap((round) => events.map((event) => [event, round] as const));

  it.each(targets)("has exactly the rows of a time in %s, round %i", async (event, round) => {
    const { time, ledger } = targetIn(event, round);
    await deleteOldCopies();
    await covey(...restoreTo(time));
    expect(await site.commits()).toEqual(until(ledger, time));
  });
});
