import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { RuleLister } from "./rule-lister";

let folder: string;
let lister: RuleLister;

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "covey-rules-"));
  const legacyTables = join(folder, "tables");
  lister = new RuleLister({ path: folder, legacyTables, deadlineMs: 60_000, maxLength: 200_000 });
});

afterEach(() => {
  jest.useRealTimers();
  lister.stop();
  rmSync(folder, { recursive: true });
});

function install(programs: Record<string, string>): void {
  for (const [name, script] of Object.entries(programs))
    writeFileSync(join(folder, name), `#!/bin/sh\n${script}\n`, { mode: 0o755 });
}

const nft = { nft: "echo nft" };
const legacy = { "iptables-legacy-save": "echo legacy" };
const iptables = { "iptables-save": "echo iptables" };

test.each([
  ["nftables", "", { ...nft, ...legacy, ...iptables }, "nft\n"],
  ["legacy tables too", "nat\n", { ...nft, ...legacy, ...iptables }, "nft\nlegacy\n"],
  ["legacy tables without their program", "nat\n", { ...nft, ...iptables }, "nft\niptables\n"],
  ["no nft", "", iptables, "iptables\n"],
  ["an nft that fails", undefined, { nft: "echo no >&2; exit 1", ...iptables }, "iptables\n"],
  ["no program", undefined, {}, ""],
])("lists the rules of a machine with %s", async (_what, tables, programs, listing) => {
  if (tables !== undefined) writeFileSync(join(folder, "tables"), tables);
  install(programs);
  expect(await lister.list()).toBe(listing);
});

test("one shell starts the programs of all lists, also those installed later", async () => {
  install({ "iptables-save": 'echo "$PPID"' });
  const [first, second] = await Promise.all([lister.list(), lister.list()]);
  install({ nft: 'echo "nft $PPID"' });
  expect([second, await lister.list()]).toEqual([first, `nft ${first}`]);
  expect(Number(first)).not.toBe(process.pid);
});

test("a list in many pieces arrives whole", async () => {
  writeFileSync(join(folder, "rules"), "accept é\n".repeat(20_000));
  install({ nft: `/bin/cat ${folder}/rules` });
  expect(await lister.list()).toBe(readFileSync(join(folder, "rules"), "utf8"));
});

test("the words of nft arrive in one piece", async () => {
  install({ nft: "for word in table ip nat; do printf $word; /bin/sleep 0.05; done; echo" });
  const emit = jest.spyOn(Socket.prototype, "emit");
  await lister.list();
  const pieces = emit.mock.calls.flatMap(([event, piece]: unknown[]) =>
    event === "data" ? [String(piece)] : [],
  );
  emit.mockRestore();
  expect(pieces).toContainEqual(expect.stringContaining("tableipnat\n"));
});

test.each([
  ["is too long", { nft: "printf '%200001s' rule" }],
  ["never ends", { "iptables-save": "while :; do echo rule rule rule; done" }],
  ["loses its shell", { nft: 'kill -9 "$PPID"; exec /bin/sleep 600' }],
])("a list that %s is empty, and the next one works", async (_what, programs) => {
  install(programs);
  expect(await lister.list()).toBeUndefined();
  install(nft);
  expect(await lister.list()).toBe("nft\n");
});

test("a list that hangs is empty after the deadline, and the next one works", async () => {
  jest.useFakeTimers();
  install({ nft: "exec /bin/sleep 600" });
  const hanging = lister.list();
  await jest.advanceTimersByTimeAsync(60_000);
  expect(await hanging).toBeUndefined();
  rmSync(join(folder, "nft"));
  install(iptables);
  expect(await lister.list()).toBe("iptables\n");
});

test("a stop ends a list that hangs, and no further one starts", async () => {
  install({ nft: "exec /bin/sleep 600" });
  const lists = [lister.list(), lister.list()];
  await Promise.resolve();
  lister.stop();
  expect(await Promise.all(lists)).toEqual([undefined, undefined]);
});
