import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { someOf } from "../../../../agent/test/share";

const seeds = Array.from({ length: someOf(50) }, (_, seed) => `${seed + 1}`);

it.each([
  ["failures", "crashes, cuts and power cuts lose no write that a replica has saved"],
  ["disks", "a member with an empty or an old disk never wipes the others"],
  ["absence", "an empty member and a stale one wait for the third"],
  ["plans", "updates and changes of the number of members lose no write"],
])("%s: %s", (story) => {
  const words = [join(__dirname, "simulation.pl"), story, ...seeds];
  expect(spawnSync("perl", words, { encoding: "utf8" })).toMatchObject({ stderr: "", status: 0 });
});

const read = (path: string): string => readFileSync(join(__dirname, path), "utf8");
const rules = "program/member/rules.pl";

it.each([
  ["reads from the state", "!$me->{isCold} || @$peers", "isCold"],
  ["writes to the state", "$me->{isOrphan} = 1", "isOrphan"],
  ["gives to a new state", "since heard target", "heard"],
  ["adds to a copy of the state", "%$before, isOrphan => 0", "isOrphan"],
  ["reads from a peer", "$leader->{since}", "since"],
  ["reads from Valkey", "if ($valkey->{isLoading})", "isLoading"],
])("the simulation dies of a misspelt field that a rule %s", (_, code, field) => {
  const folder = mkdtempSync(join(tmpdir(), "covey-valkey-"));
  try {
    mkdirSync(join(folder, "program/member"), { recursive: true });
    const wrong = read(rules).replace(code, () => code.replace(field, "misspelt"));
    writeFileSync(join(folder, rules), wrong);
    writeFileSync(join(folder, "simulation.pl"), read("simulation.pl"));
    const words = [join(folder, "simulation.pl"), "failures", "1"];
    expect(spawnSync("perl", words, { encoding: "utf8" }).stderr).toContain("key 'misspelt'");
  } finally {
    rmSync(folder, { recursive: true });
  }
});

it("the header explains the facts that the real server gives", () => {
  const given = read("program/member/server.pl").match(/(?<=^ {4})\w+(?= => .*\$info->)/gm);
  const list = /^# \$valkey .*\n(# .*\n)*/m.exec(read(rules))?.[0];
  expect(list?.match(/(?<=^# {3})\w+/gm)).toEqual(given ?? []);
});
