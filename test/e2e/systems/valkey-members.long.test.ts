/**
 * Valkey's members in plain containers, without a cluster. They lose their disks, return with old data,
 * are cut off, start in each order, and change their number, while a client writes.
 */
import { once } from "node:events";
import { readdirSync, rmSync, writeFileSync } from "node:fs";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { ensureValkeyImage } from "../../../scripts/images/valkey-image";
import { waitFor, waitToPass } from "../../../scripts/wait";
import { encoded, membersOf, send, type Server, Writer } from "./valkey-client";
import { ValkeyContainers } from "./valkey-containers";

jest.setTimeout(300_000);

const set = new ValkeyContainers();
const patience = { deadlineMs: 120_000, everyMs: 100, explain: () => set.logs() };
const others = (member: number) => [(member + 1) % 3, (member + 2) % 3] as const;
let writer: Writer;
/** The writes that a failure was allowed to lose. */
const excused = new Set<string>();

/** Waits until the running members are ready, and one leads. */
function whole(): Promise<number> {
  return waitFor("one primary, and all members ready", patience, async () => {
    expect(await set.passing("ready")).toEqual(set.running);
    const primaries = await set.passing("primary");
    return primaries.length === 1 && primaries[0];
  });
}

async function primaryServer(): Promise<Server> {
  const [primary] = await set.passing("primary");
  if (primary === undefined) throw new Error("no member leads");
  return set.serverOf(primary);
}

/** `kind`: the writes that the event must have kept. */
async function expectKept(kind: "written" | "copied", event: string): Promise<void> {
  const before = writer.written.length;
  await waitFor("more writes", patience, () => writer.written.length > before + 10);
  const [written, wanted] = [[...writer.written], [...writer[kind]]];
  const stored = new Set(await membersOf(await primaryServer(), "numbers"));
  expect(wanted.filter((one) => !stored.has(one) && !excused.has(one))).toEqual([]);
  for (const one of written) if (!stored.has(one)) excused.add(one);
  const pauseS = (writer.takeLongestPauseMs() / 1000).toFixed(1);
  process.stderr.write(`valkey-members: ${event}: longest pause ${pauseS} s\n`);
}

function says(member: number, why: RegExp): Promise<true> {
  return waitFor(`member ${member} to say ${why}`, patience, async () => {
    return why.test((await set.check(member, "ready")).why);
  });
}

async function expectWaits(member: number, why: RegExp): Promise<void> {
  await says(member, why);
  expect(await set.passing("primary")).toEqual([]);
}

async function start(...members: number[]): Promise<void> {
  for (const member of members) await set.start(member);
}

const stop = (member: number, reason?: string) =>
  waitToPass(`member ${member} to stop`, patience, () => set.stop(member, reason));

beforeAll(async () => {
  await set.up(await ensureValkeyImage(() => undefined));
  writer = new Writer(primaryServer);
});
afterAll(async () => {
  await writer.stop();
  await set.down();
});

it("begins new data only when all three members are there and empty", async () => {
  await start(0, 1);
  await expectWaits(0, /waits for a member that has data/);
  await start(2);
  expect(await whole()).toBe(0);
  await expectKept("written", "the start");
});

it("opens only the primary's port, and gives clients no command that changes roles", async () => {
  const primary = set.serverOf(0);
  await expect(send(set.serverOf(1), ["ping"])).rejects.toThrow(/ECONNREFUSED/);
  await expect(send({ ...primary, password: "guess" }, ["ping"])).rejects.toThrow(/WRONGPASS/);
  const answers = await send(primary, ["replicaof", "no", "one"], ["config", "get", "*"]);
  expect(answers).toEqual([expect.stringMatching(/^-NOPERM/), expect.stringMatching(/^-NOPERM/)]);
  expect(await set.cli(1, "config", "get", "maxmemory")).toBe(`maxmemory\n${32 * 2 ** 20}\n`);
});

it("loses no write in an update, and cuts a blocked client without an answer", async () => {
  const former = await whole();
  const { password, ...place } = set.serverOf(former);
  const blocked = connect(place);
  blocked.write(encoded(["auth", password]) + encoded(["blpop", "nothing", "0"]));
  await once(blocked, "data");
  const rest = text(blocked);
  for (const member of [...others(former), former]) {
    await stop(member);
    await start(member);
    await whole();
  }
  expect(await rest).toBe("");
  expect(await whole()).not.toBe(former);
  await expectKept("written", "an update");
});

it("replaces a primary that is cut off, which then closes its port", async () => {
  const former = await whole();
  await set.cutOff(former, "add");
  await waitFor("another primary", patience, async () => {
    const [primary = former] = await set.passing("primary");
    return primary !== former;
  });
  await waitToPass("the former primary to refuse clients", patience, () =>
    expect(send(set.serverOf(former), ["ping"])).rejects.toThrow(/ECONNREFUSED/),
  );
  await set.cutOff(former, "delete");
  expect(await whole()).not.toBe(former);
  await expectKept("copied", "the primary was cut off");
});

it("does not let a primary lead that returns empty, not even with one other member", async () => {
  const former = await whole();
  const [first, second] = others(former);
  await set.kill(0, 1, 2);
  await set.copyData(former);
  await start(former, first);
  await expectWaits(first, /waits for a member that has data/);
  await start(second);
  expect(await whole()).not.toBe(former);
  await expectKept("copied", "the primary returned empty");
});

it("does not let a primary lead whose disk was set back", async () => {
  const former = await whole();
  await set.copyData("snapshot", former);
  const noted = async () =>
    /^mark=.*/m.exec((await set.check(others(former)[0], "report")).why)?.[0];
  for (let marks = 0; marks < 3; marks++) {
    const seen = await noted();
    await waitFor("the replica's next note", patience, async () => (await noted()) !== seen);
  }
  await set.kill(0, 1, 2);
  await set.copyData(former, "snapshot");
  await start(former, ...others(former));
  expect(await whole()).not.toBe(former);
  await expectKept("copied", "the primary returned with old data");
});

it("has every write after all were off, although the primary returns last", async () => {
  const primary = await whole();
  const [first, second] = others(primary);
  await set.kill(0, 1, 2);
  await start(first, second);
  await waitFor("a replica to wait", patience, async () => {
    const answers = await Promise.all([first, second].map((one) => set.check(one, "ready")));
    return answers.some(({ why }) => why.includes("for the third member"));
  });
  await start(primary);
  expect(await whole()).toBe(primary);
  await expectKept("written", "all were off");
});

it("starts by itself without that primary, from the newer of the two others", async () => {
  const primary = await whole();
  const [stale, current] = [...others(primary)].sort() as [number, number];
  await set.kill(stale);
  await expectKept("written", "a replica died");
  const count = writer.written.length;
  await waitFor("writes for some seconds", patience, () => writer.written.length > count + 150);
  await set.kill(primary, current);
  await start(stale, current);
  expect(await whole()).toBe(current);
  await expectKept("copied", "all were off, and the primary stayed away");
  await start(primary);
  expect(await whole()).toBe(current);
});

it("lets an operator start the last member, which the others then follow", async () => {
  const primary = await whole();
  const [last, other] = others(primary);
  expect((await set.ask(last, "take-over")).stdout).toMatch(/leads, so no take-over is needed/);
  await set.kill(primary, other);
  await expectWaits(last, /waits for a second member/);
  expect(await set.ask(last, "take-over")).toMatchObject({ code: 0 });
  await waitToPass("a write", patience, async () => send(await primaryServer(), ["set", "a", "b"]));
  await start(primary, other);
  expect(await whole()).toBe(last);
  expect(await set.cli(primary, "get", "a")).toBe("b\n");
  const stored = new Set(await membersOf(set.serverOf(last), "numbers"));
  for (const one of writer.written) if (!stored.has(one)) excused.add(one);
});

it("ignores a member of another Valkey at a member's name", async () => {
  const primary = await whole();
  const [stranger] = others(primary);
  await stop(stranger);
  await set.start(stranger, "another");
  await says(stranger, /waits for a second member/);
  await expectKept("written", "a stranger came");
  expect((await set.check(stranger, "ready")).why).toMatch(/waits for a second member/);
  await set.kill(stranger);
  await start(stranger);
  expect(await whole()).toBe(primary);
});

it("goes from three members to one and back, and loses no write", async () => {
  await stop(0);
  set.env = { MEMBERS: "1" };
  await start(0);
  await whole();
  for (const member of [1, 2]) await stop(member, "shrink");
  await expectKept("written", "three became one");
  await stop(0);
  await start(0);
  await expectKept("written", "the single member restarted");

  set.env = { MEMBERS: "3" };
  await set.copyData(2);
  await start(1, 2);
  await whole();
  await stop(0);
  await start(0);
  expect(await whole()).toBe(0);
  await expectKept("written", "one became three");
  await set.kill(0);
  await expectKept("copied", "the primary was killed");
  await start(0);
});

it("takes a backup only from a current member, and member 0 starts alone with it", async () => {
  const primary = await whole();
  const [source, behind] = others(primary);
  await set.cutOff(behind, "add");
  expect((await set.ask(behind, "is-current")).code).toBe(1);
  await set.cutOff(behind, "delete");
  await whole();
  await writer.stop();
  await send(set.serverOf(primary), ["set", "when", "before"]);
  expect(await set.ask(source, "is-current")).toMatchObject({ code: 0 });
  await set.copyData("backup", source);
  await send(set.serverOf(primary), ["set", "when", "after"]);

  await set.kill(0, 1, 2);
  await Promise.all([set.copyData(0, "backup"), set.copyData(1), set.copyData(2)]);
  set.env = { MEMBERS: "3", COVEY_RESTORE_ID: "5eed" };
  await start(0);
  await whole();
  await start(1, 2);
  await whole();
  await set.kill(0);
  expect(await send(set.serverOf(await whole()), ["get", "when"])).toContain("before");
});

it("passes a drill only with a backup that Valkey can load", async () => {
  await set.copyData("drilled", "backup");
  const loaded = { code: 0, stdout: expect.stringMatching(/db0:keys=[1-9]/) as string };
  // A preempted check runs again on the same copy.
  for (let round = 0; round < 2; round++)
    expect(await set.checkCopy("drilled")).toMatchObject(loaded);
  const files = join(set.dataOf("drilled"), "appendonlydir");
  for (const name of readdirSync(files))
    if (name.includes(".base.")) writeFileSync(join(files, name), "junk\n");
  expect((await set.checkCopy("drilled")).stderr).toContain("cannot load the backup");
  rmSync(files, { recursive: true });
  expect(await set.checkCopy("drilled")).toMatchObject({ code: 1 });
});

it("takes over the dump of a plain Valkey, and reports when its memory is full", async () => {
  const former = await whole();
  await set.cli(former, "save");
  await set.kill(0, 1, 2);
  await set.copyData(0, former);
  for (const name of ["appendonlydir", "covey-member"])
    rmSync(join(set.dataOf(0), name), { recursive: true });
  set.env = { MEMBERS: "1" };
  await start(0);
  const server = set.serverOf(await whole());
  expect(await send(server, ["get", "when"])).toContain("before");

  expect(await set.ask(0, "has-memory")).toMatchObject({ code: 0 });
  const fill = Array.from({ length: 400 }, (_, at) => ["setrange", `big-${at}`, "100000", "x"]);
  expect((await send(server, ...fill)).at(-1)).toMatch(/^-OOM/);
  const { code, stdout } = await set.ask(0, "has-memory");
  expect([code, stdout]).toEqual([
    2,
    expect.stringMatching(/refuses writes. Raise the prop memory/),
  ]);
  expect(await send(server, ["get", "when"])).toContain("before");
});
