/** PostgreSQL's members with real Patroni, old and new: stale replicas, restores, parameters, switchovers and shrinking. */
import { existsSync } from "node:fs";
import type { PostgresProps } from "@covey/constructs";
import { run } from "../../../scripts/command";
import {
  ensureOldPostgresImage,
  ensurePostgresImage,
  ensureSpiloImage,
} from "../../../scripts/images/postgres-image";
import { lastRelease, releasedConstructs } from "../../../scripts/released";
import { waitFor } from "../../../scripts/wait";
import { type Definition, definitionOf, PostgresMembers, patience } from "./postgres-members";

jest.setTimeout(900_000);

const all = [0, 1, 2];
const checkBeforeBackup = definitionOf({}).check;
let db: PostgresMembers;
let rows: number;

async function begin(): Promise<void> {
  db = new PostgresMembers();
  rows = 0;
  await db.up();
}

async function write(): Promise<void> {
  const insert = ["create table if not exists rows (id int)", "insert into rows values (1)"];
  await db.sql(await db.primary(), ...insert);
  rows++;
}

async function expectEverywhere(query: string, value: string, members = all): Promise<void> {
  for (const member of members)
    await waitFor(`'${query}' to give ${value} at member ${member}`, patience, async () => {
      expect(await db.sql(member, query)).toBe(value);
      return true;
    });
}

const expectRows = (members = all) =>
  expectEverywhere("select count(*) from rows", `${rows}`, members);

async function aReplica(): Promise<number> {
  return ((await db.primary()) + 1) % 3;
}

describe.each([
  ["Patroni 4", ensurePostgresImage, "18"],
  ["Patroni 3", ensureOldPostgresImage, "15"],
])("with %s", (_name, ensureImage, newest) => {
  let image: string;
  const parameters = { max_connections: "200", max_slot_wal_keep_size: "32MB", work_mem: "8MB" };
  const defined = (props: PostgresProps = {}) => definitionOf({ image, parameters, ...props });

  beforeAll(async () => {
    image = await ensureImage(() => undefined);
    await begin();
  });
  afterAll(() => db.down());

  it("founds a database only when all members are empty, with the parameters of Patroni's store", async () => {
    await db.start(0, defined());
    await db.says(0, "member1, member2, which may have data");
    for (const member of [1, 2]) await db.start(member, defined());
    await db.ready(...all);
    await write();
    await expectEverywhere("show max_connections", "200");
    expect(await db.sql(0, "show server_version")).toMatch(new RegExp(`^${newest}\\.`));
  });

  it("keeps a replica that has missed the log out of DNS and backups, and copies it anew", async () => {
    const away = await aReplica();
    await db.stop(away);
    for (let round = 0; round < 14; round++) {
      await write();
      await db.sql(await db.primary(), "select pg_switch_wal()", "checkpoint");
    }
    await db.start(away, defined());
    await db.says(away, "it does not replicate");
    expect(await db.ask(away, "/replica")).not.toBe("ok");
    await expect(db.exec(away, ...checkBeforeBackup)).rejects.toThrow("it does not replicate");
    await db.ready(away);
    expect(await db.sql(away, "select count(*) from rows")).toBe(`${rows}`);
    expect(await db.log(away)).toContain("copied anew from the primary");
    expect(existsSync(`${db.volume(away)}/postgres.stale`)).toBe(false);
  });

  it("lowers and removes parameters that replicas must not have lower than their primary", async () => {
    const next = { max_locks_per_transaction: "256", wal_level: "logical" };
    await db.replace([2, 1, 0], defined({ parameters: next }));
    await expectEverywhere("show max_connections", "100");
    await expectEverywhere("show max_locks_per_transaction", "256");
    await expectEverywhere("show wal_level", "logical");
    await db.ready(...all);
  });

  it("hands the primary to the member that stays, which is not ready before", async () => {
    if ((await db.primary()) === 0) await db.replace([0], defined());
    await db.replace([0], defined({ members: 1 }));
    expect(await db.primary()).toBe(0);
    await db.stop(1, 2);
    await write();
    await expectRows([0]);
    for (const member of [1, 2]) await db.start(member, defined());
    await db.ready(...all);
    await db.replace([0], defined());
    const standbys =
      "select string_agg(sync_state, ' ' order by sync_state) from pg_stat_replication";
    await expectEverywhere(standbys, "async sync", [await db.primary()]);
  });

  it("is not ready without a primary, and founds nothing when the store has lost its keys", async () => {
    const [primary, stale] = [await db.primary(), await aReplica()];
    const empty = 3 - primary - stale;
    await db.stop(stale);
    await write();
    await db.kill();
    await db.start(stale, defined());
    await db.says(stale, "the database has no primary");
    await db.kill();
    await db.loseKeys();
    db.erase(empty);
    for (const member of [empty, stale, primary]) await db.start(member, defined());
    await db.ready(...all);
    await expectRows();
  });

  it("serves without the member that stopped last, and copies that one anew", async () => {
    const [primary, first] = [await db.primary(), await aReplica()];
    const last = 3 - primary - first;
    await db.stop(first);
    await write();
    // Patroni records its synchronous replica some seconds after the server has got it.
    await waitFor(
      "Patroni's record",
      patience,
      async () => (await db.ask(last, "/sync", "api")) === "ok",
    );
    await db.stop(primary);
    expect(await db.primary()).toBe(last);
    await db.stop(last);
    for (const member of [first, primary]) await db.start(member, defined());
    await db.ready(first, primary);
    await write();
    await db.start(last, defined());
    await db.ready(last);
    await expectRows();
    expect(await db.log(last)).toContain("copied anew from the primary");
  });

  it("starts from a replica's backup that was taken in a pause, on an older timeline", async () => {
    const patronictl = ["patronictl", "-c", "/dev/shm/patroni.yml"];
    const source = await aReplica();
    await db.exec(source, ...patronictl, "pause", "--wait");
    await write();
    await db.exec(source, ...checkBeforeBackup);
    await db.backUp(source);
    await db.exec(source, ...patronictl, "resume", "--wait");
    await db.replace([await db.primary()], defined());
    await db.sql(await db.primary(), "drop table rows");
    await db.kill();
    for (const member of all) db.erase(member);
    await run("cp", ["-a", db.volume("backup"), db.volume(0)]);
    for (const member of all) {
      await db.start(member, defined(), { COVEY_RESTORE_ID: "1" });
      await db.ready(member);
    }
    await write();
    await expectRows();
  });
});

describe("a database of the last release", () => {
  beforeAll(begin);
  afterAll(() => db.down());

  it("rolls to this program and a newer image, and keeps its major version", async () => {
    const oldImage = await ensureOldPostgresImage(() => undefined);
    const old = definitionOf({ image: oldImage }, await releasedConstructs(lastRelease));
    for (const member of all) await db.start(member, old);
    await db.ready(...all);
    await write();
    const image = await ensureSpiloImage(() => undefined);
    // The releases generate the same passwords by different expressions, which no Terraform resolves here.
    const next = {
      ...definitionOf({ image, parameters: { max_connections: "150" } }),
      secrets: old.secrets,
    };
    for (const member of [2, 1, 0]) {
      await db.replace([member], next);
      await write();
      await expectRows();
      for (const source of all) await db.exec(source, ...checkBeforeBackup);
    }
    const replaced = await aReplica();
    await db.stop(replaced);
    db.erase(replaced);
    await db.start(replaced, next);
    await db.ready(...all);
    await expectRows();
    await expectEverywhere("select current_setting('server_version_num')::int / 10000", "15");
    await expectEverywhere("show max_connections", "150");
  });
});

describe.each([2, 3])("%i members with Patroni 3", (members) => {
  beforeAll(begin);
  afterAll(() => db.down());

  it("commit without a replica that has left before the store knew of it", async () => {
    const defined = definitionOf({ image: await ensureOldPostgresImage(() => undefined), members });
    for (const member of all.slice(0, members)) await db.start(member, defined);
    await db.ready(...all.slice(0, members));
    await db.loseUnrecorded(1, 0);
    await write();
    await expectRows([0]);
  });
});

describe("a switchover between two members", () => {
  let two: Definition;

  beforeAll(async () => {
    const image = await ensureSpiloImage(() => undefined);
    two = definitionOf({ image, members: 2, parameters: { wal_level: "logical" } });
    await begin();
    for (const member of [0, 1]) await db.start(member, two);
    await db.ready(0, 1);
    await write();
  });
  afterAll(() => db.down());

  // https://github.com/zalando/postgres-operator/issues/2276
  it("waits until the replica that has just restarted is synchronous", async () => {
    const primary = await db.primary();
    await db.replace([1 - primary], two);
    await db.prepareStop(primary);
    expect(await db.log(primary)).toContain("handed the primary over");
    await db.replace([primary], two);
    await write();
    await expectRows([0, 1]);
  });

  // https://github.com/cloudnative-pg/cloudnative-pg/issues/11110
  it("is refused while the replica receives the log but does not replay it", async () => {
    const primary = await db.primary();
    // Patroni would undo pg_wal_replay_pause().
    const replay = await db.sql(
      1 - primary,
      "select pid from pg_stat_activity where backend_type = 'startup'",
    );
    await db.exec(1 - primary, "sh", "-c", `kill -STOP ${replay}`);
    await write();
    await waitFor("the refusal", patience, async () => {
      await expect(db.exec(primary, ...(two.may_stop?.command ?? []))).rejects.toThrow(
        "must replay",
      );
      return true;
    });
    await db.exec(1 - primary, "sh", "-c", `kill -CONT ${replay}`);
    await db.replace([primary], two);
    expect(await db.primary()).toBe(1 - primary);
    await expectRows([0, 1]);
  });

  // https://github.com/patroni/patroni/issues/3022. Covey never ends the senders of its own user.
  it.each([
    ["postgres", false],
    ["replicator", true],
  ])("ends although a client of replication confirms nothing, as %s", async (user, isForced) => {
    const primary = await db.primary();
    const client = `pg_recvlogical -U ${user} -d postgres -S stuck --create-slot --start -f /dev/null`;
    const pid = await db.exec(primary, "sh", "-c", `${client} >/dev/null 2>&1 & echo $!`);
    const senders =
      "select state from pg_stat_replication where application_name = 'pg_recvlogical'";
    await expectEverywhere(senders, "streaming", [primary]);
    await db.exec(primary, "sh", "-c", `kill -STOP ${pid}`);
    await write();
    await db.prepareStop(primary);
    expect(await db.primary()).toBe(1 - primary);
    expect((await db.log(primary)).includes("immediate shutdown request")).toBe(isForced);
    await db.replace([primary], two);
    await write();
    await expectRows([0, 1]);
  });
});

describe("a Patroni that Covey does not know", () => {
  beforeAll(begin);
  afterAll(() => db.down());

  it("moves the primary by its own switchover, until all members are known again", async () => {
    const known = definitionOf({ image: await ensurePostgresImage(() => undefined) });
    const path = "/usr/lib/python3/dist-packages/patroni/version.py";
    const version = { path, text: "__version__ = '9.0.0'" };
    const unknown = { ...known, files: [...(known.files ?? []), version] };
    for (const member of all) await db.start(member, member === 0 ? unknown : known);
    await db.ready(...all);
    await write();
    await db.prepareStop(0);
    const next = await db.primary();
    expect(next).not.toBe(0);
    expect(await db.log(0)).toMatch(/own switchover moves .* member0 runs Patroni 9\.0\.0/);
    expect(await db.log(0)).not.toContain("handed the primary over");
    await db.replace([0], known);
    await write();
    await db.prepareStop(next);
    expect(await db.log(next)).toContain("handed the primary over");
    await write();
    await expectRows();
  });
});

describe("a single member", () => {
  beforeAll(begin);
  afterAll(() => db.down());

  it("gets the chosen version, and founds no second database when its data is gone", async () => {
    const image = await ensurePostgresImage(() => undefined);
    const single = definitionOf({ image, members: 1, version: 16 });
    await db.start(0, single);
    await db.ready(0);
    await write();
    expect(await db.sql(0, "show server_version")).toMatch(/^16\./);
    await db.stop(0);
    db.erase(0);
    await db.start(0, single);
    await db.says(0, "restore a backup");
  });
});
