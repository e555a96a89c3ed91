import { CommandLine } from "../../test/benches/command-line";
import { decodePrincipalKey, digestKeyIn } from "../contract/index";
import type { AuditReport } from "../ports/control/watch";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.66.1");
});
beforeEach(() => line.start());
afterEach(() => line.close());

const byAnn = { cause: "principal", by: "ann", outcome: "done" } as const;
const record = (name: string, more: Partial<AuditReport> = {}) =>
  line.fake.record({ ...byAnn, kind: "principal", name, text: `set '${name}'`, ...more });

test("an export follows all pages, and can be continued", async () => {
  const names = Array.from({ length: 2100 }, (_, number) => `p${number}`);
  for (const name of names) await record(name);
  const { out } = await line.run("audit", "--json");
  const entries = out
    .trim()
    .split("\n")
    .map((text) => JSON.parse(text) as { id: string; name: string });
  expect(entries.map(({ name }) => name)).toEqual(names);
  expect((await line.run("audit", "--after", entries.at(-2)!.id)).out.split("\n")).toEqual([
    "TIME                      WHO           OUTCOME  WHAT",
    "1970-01-01T00:00:00.000Z  ann           done     set 'p2099'",
    "",
  ]);
});

test("a name is never a formula, a second line or a code for the terminal", async () => {
  await record(' =SUM(1,"2")', { by: "@ann", text: "a\r\nb\u001b[2J\u202e" });
  expect((await line.run("audit", "--csv")).out.split("\r\n")[1]).toContain(
    `"'@ann","done","principal","' =SUM(1,""2"")","","a\uFFFD\uFFFDb\uFFFD[2J\uFFFD"`,
  );
  expect((await line.run("audit")).out).toContain("a\uFFFD\uFFFDb\uFFFD[2J\uFFFD\n");
});

test.each([
  [["--since", "1h", "--until", "2h"], "must be earlier than --until"],
  [["--since", "yesterday"], "must be a time such as"],
  [["--csv", "--json"], "cannot be used with"],
  [["--after", "7"], "must be the id of an entry"],
])("covey audit %j is refused", async (words, message) => {
  const { out, error } = await line.run("audit", ...words);
  expect([out, error]).toEqual(["", expect.stringContaining(message)]);
});

test("removing a principal lists what it made and what still exists", async () => {
  for (const name of ["ann", "spare", "other"]) await line.run("principals", "set", name);
  await record("spare");
  await record("gone");
  await record("other", { outcome: "failed" });
  const { out } = await line.run("principals", "remove", "ann");
  expect(out).toMatch(/principal +spare[^]*ann may know the tokens/);
  expect(out).not.toMatch(/gone|other/);
});

test("the keys of principals share a digest key, and lack the cluster's token", async () => {
  const keyOf = async (name: string) => {
    await line.run("principals", "set", name);
    return (await line.run("principals", "key", name)).out;
  };
  const keys = [await keyOf("ann"), await keyOf("bob")];
  const [ann = "", bob = ""] = keys.map((key) => decodePrincipalKey(`\uFEFF${key}\r\n`)?.token);
  expect(ann).not.toBe(bob);
  expect(digestKeyIn(ann)).toBe(digestKeyIn(bob));
  expect(ann).not.toContain(line.env["COVEY_TOKEN"]);

  line.env = { COVEY_ACCESS_KEY: keys[0]!.slice(0, -20) };
  expect((await line.run("status")).error).toBe(
    "covey: COVEY_ACCESS_KEY: this principal's key is damaged: was it copied completely?\n",
  );
});
