/** One PostgreSQL goes back to the second before a mistake: after a restored snapshot, a full archive and a full volume. */
import { ensurePostgresImage } from "../../../scripts/images/postgres-image";
import { ensureResticImage } from "../../../scripts/images/restic-image";
import { waitFor } from "../../../scripts/wait";
import { LabCluster } from "../lab-cluster";
import { expectDone } from "../terraform-project";
import { patience } from "./ledger-site";

jest.setTimeout(900_000);

const place = new LabCluster({ voters: 1, diskMib: 24_576 });
const { covey } = place;
const clock = `select to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`;
/** About 1 KiB that does not compress. */
const noise =
  "(select string_agg(sha512(gen_random_uuid()::text::bytea), '') from generate_series(1, 16) where n = n)";

const psql = (...statements: string[]) => [
  "exec",
  "db",
  "psql",
  "-qAt",
  ...statements.flatMap((one) => ["-c", one]),
];
const sql = async (...statements: string[]) => (await covey(...psql(...statements))).trim();
const addRows = (count: number) =>
  sql(`insert into rows select generate_series(1, ${count})`, clock);
const restoreTo = (time: string) => covey.tries("volumes", "restore", "db", "--time", time);
const volume = () => covey.json("volumes why", "db");

/** Waits for the server, and for the backup that follows a restore. */
async function rows(): Promise<number> {
  const count = await waitFor("the server", patience, () => sql("select count(*) from rows"));
  await waitFor("its backup", patience, async () => {
    const { lastBackupMs = 0 } = await volume();
    const startedMs = await sql("select extract(epoch from pg_postmaster_start_time()) * 1000");
    return lastBackupMs > Number(startedMs);
  });
  return Number(count);
}

async function expectRestored(time: string, count: number): Promise<string> {
  const before = (await covey.json("volumes backups", "db")).map(({ id }) => id);
  const { code, stderr } = await restoreTo(time);
  if (code !== 0)
    throw new Error(`${stderr}\n${await place.evidence(["logs db --tail 40", "logs restore-db"])}`);
  expect(await rows()).toBe(count);
  const after = (await covey.json("volumes backups", "db")).map(({ id }) => id);
  expect(after).toEqual(expect.arrayContaining(before));
  return stderr;
}

beforeAll(async () => {
  const [postgres, restic] = [
    await ensurePostgresImage(() => undefined),
    await ensureResticImage(() => undefined),
  ];
  await place.up(1, [postgres, restic]);
  const backup = { ...place.repository(restic), keep: 2 };
  const props = {
    image: place.image(postgres),
    members: 1,
    size: "1GiB",
    pointInTime: true,
    backup,
  } as const;
  expectDone(await place.deploy((cluster) => cluster.addPostgres("db", props)));
  await sql("create table rows (n int)", "create unlogged table cache ()");
  await addRows(100);
  await covey("run", "backup-db");
});
afterAll(() => place.down());

it("refuses a time that the restore of a snapshot has replaced, and reaches it by the undo that it names", async () => {
  await covey("volumes", "snapshot", "db");
  const time = await addRows(100);
  await sql("delete from rows");
  const { id = "" } = (await volume()).members[0]?.snapshots[0] ?? {};
  await covey("volumes", "restore", "db", "--snapshot", id);
  expect(await rows()).toBe(100);
  const [, undo = "no undo"] =
    /run 'covey (volumes restore db --copy \w+)'/.exec((await restoreTo(time)).stderr) ?? [];
  await covey(...undo.split(" "));
  expect(await expectRestored(time, 200)).toContain(
    "unlogged tables of database 'postgres': cache",
  );
});

it("reaches the second before an update whose log is larger than the archive", async () => {
  await sql(`create table wide as select n, ${noise} as text from generate_series(1, 100000) as n`);
  await covey("run", "backup-db");
  const time = await addRows(50);
  await sql(
    "begin",
    "delete from rows",
    ...Array<string>(2).fill(`update wide set text = ${noise}`),
    "commit",
  );
  await expectRestored(time, 250);
});

it("reaches the second before an insert that has filled the volume, while the server is down", async () => {
  const time = await addRows(94);
  const runaway = `insert into wide select n, ${noise} from generate_series(1, 2000000) as n`;
  expect((await covey.tries(...psql(runaway))).code).not.toBe(0);
  // Whether PostgreSQL ends depends on which of its files meets the full disk first.
  const fill = "cat /dev/zero >/data/filler; kill -QUIT $(head -n 1 /data/postgres/postmaster.pid)";
  await covey.tries("exec", "db", "sh", "-c", fill);
  expect(await expectRestored(time, 344)).toContain("only the log of member 0 is stored");
});
