import { CommandLine } from "../../test/benches/command-line";
import { frameworkInfo } from "../../test/benches/kernel-bench";
import { sampleService } from "../../test/samples/views";
import { serviceSpec } from "../../test/samples/specs";

const address = "127.77.5.4";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at(address);
});
beforeEach(() => line.start());
afterEach(() => line.close());

test("forget declares a node gone", async () => {
  expect((await line.run("forget", "n2")).out).toContain("n2 is gone");
  expect(line.fake.calls).toEqual(["forget n2"]);
});

test("drain and undrain tell the master", async () => {
  expect((await line.run("drain", "n2", "--deadline", "1.5")).out).toContain("n2 is draining");
  expect((await line.run("undrain", "n2")).out).toContain("n2 can get tasks again");
  expect(line.fake.calls).toEqual(["drain n2 1500", "undrain n2"]);
});

test("a drain without a deadline lasts until its node has left DNS", async () => {
  const dns = { provider: "route53", zone: "example.org", ttlSeconds: 120 } as const;
  line.fake.serviceViews = [sampleService(serviceSpec("front", { dns }))];
  expect((await line.run("drain", "n2")).out).toContain("within 210 s");
  expect(line.fake.calls).toEqual(["services", "drain n2 210000"]);
});

test("restart replaces the instances of a service, and names one that is not there", async () => {
  line.fake.serviceViews = [sampleService(serviceSpec("web"))];
  expect((await line.run("restart", "web")).out).toMatch(/^web is being replaced by/);
  expect(line.fake.calls).toEqual(["restart web"]);
  expect(await line.run("restart", "api")).toMatchObject({ code: 1, out: "" });
});

test("master transfer hands over to whom it names, or to anybody fit", async () => {
  expect((await line.run("master", "transfer", "n3")).out).toBe("n3 is master, in term 8\n");
  expect((await line.run("master", "transfer")).out).toBe("n2 is master, in term 8\n");
  expect(line.fake.calls).toEqual(["transfer n3", "transfer "]);
});

test("voters shows who votes, who is to, and what the change waits for", async () => {
  expect((await line.run("voters")).out).toBe(
    [
      "VOTER  STATE    ACKNOWLEDGED  REMARK",
      "n1     master   7.2           -",
      "n2     leaving  -             is dead in the mesh",
      "n3     voter    7.1           -",
      "n4     joining  -             fit for 4 s",
      "",
      "electorate 7.2; wanted: n1, n3, n4",
      "now: n4 has been fit for 4 of 10 s",
      "",
    ].join("\n"),
  );
});

test("voters set says whom it wants", async () => {
  expect((await line.run("voters", "set", "n1", "n2", "n5")).out).toContain("wanted: n1, n2, n5\n");
  expect(line.fake.calls).toEqual(["voters n1 n2 n5"]);
  const none = await line.run("voters", "set");
  expect([none.code, none.error]).toEqual([
    2,
    expect.stringContaining("missing required argument"),
  ]);
});

test("keys shows who has which, and what their rotation waits for", async () => {
  expect((await line.run("keys")).out).toBe(
    [
      "NODE  KEYS  REMARK",
      "n1    5     -",
      "n2    4     is dead in the mesh",
      "n3    -     -",
      "",
      "keys 5: the new key encrypts; the old one is still accepted",
      "now: waits for all nodes to have the keys: n2 is dead in the mesh",
      "",
    ].join("\n"),
  );
  expect((await line.run("keys", "rotate")).code).toBe(0);
  expect(line.fake.calls).toEqual(["keys", "rotate keys"]);
});

test("recover wants the lost by name, and says what became of Consul", async () => {
  const unsure = await line.run("recover", "n3", "n4", "n5");
  expect([unsure.code, unsure.error]).toEqual([2, expect.stringContaining("permanently")]);
  expect(line.fake.calls).toEqual([]);
  const { out } = await line.run("recover", "n3", "n4", "n5", "--lost", "n1", "n2");
  expect(line.fake.calls).toEqual(["recover n3,n4,n5 without n1,n2"]);
  expect(out).toContain("the voters are now n3, n4, n5;");
  expect(out).toContain("no longer voters, even if they come back: n1, n2\n");
  expect(out).toContain("nothing was changed\n");
});

test("recover --consul leaves the voters as they are", async () => {
  const { out } = await line.run("recover", "--consul");
  expect(line.fake.calls).toEqual(["recover Consul"]);
  expect(out).toBe("Consul has a leader, so nothing was changed\n");
  expect((await line.run("recover", "--consul", "n1")).code).toBe(2);
  expect((await line.run("recover")).code).toBe(2);
  expect(line.fake.calls).toHaveLength(1);
});

test("voters set of an even number is refused with the reason", async () => {
  const { code, error } = await line.run("voters", "set", "n1", "n2");
  expect(code).toBe(1);
  expect(error).toContain("names: must be 1, 3, 5 or 7 names: an even number survives no more");
  expect(line.fake.calls).toEqual([]);
});

test("frameworks shows who gets offers, and what happens to a framework that is disconnected", async () => {
  const info = { ...frameworkInfo(), name: "spark", roles: ["eng", "ops"] };
  const base = { info, builtIn: false, removedAtMs: undefined, tasks: 2, offers: 1 };
  line.fake.frameworkViews = [
    { ...base, id: "services", builtIn: true, connected: true },
    { ...base, id: "f7-1", connected: true },
    { ...base, id: "f7-2", connected: false, removedAtMs: 1e12 },
  ];
  expect((await line.run("frameworks")).out).toBe(
    [
      "FRAMEWORK  NAME   ROLES     STATE                                                                   TASKS  OFFERS",
      "services   spark  eng, ops  built in                                                                2      1",
      "f7-1       spark  eng, ops  connected                                                               2      1",
      "f7-2       spark  eng, ops  disconnected, removed at 2001-09-09T01:46:40.000Z unless it comes back  2      1",
      "",
    ].join("\n"),
  );
});

test("frameworks remove ends one", async () => {
  const { out } = await line.run("frameworks", "remove", "f7-1");
  expect(out).toBe("f7-1 is removed, its tasks are being killed\n");
  expect(line.fake.calls).toEqual(["teardown f7-1"]);
});

test("roles set sets all settings of a role, roles shows them, roles unset resets them", async () => {
  const said = ["--weight", "2", "--guarantee", "cpus=1", "--limit", "cpus=4,memMiB=2048"];
  const { out } = await line.run("roles", "set", "eng/web", ...said);
  const table = [
    "ROLE     WEIGHT  SHARE  HAS              GUARANTEE  LIMIT               FRAMEWORKS",
    "eng/web  2       0.0 %  cpus=0,memMiB=0  cpus=1     cpus=4,memMiB=2048  -",
    "",
  ].join("\n");
  expect(out).toBe(table);
  expect((await line.run("roles")).out).toBe(table);
  expect((await line.run("roles", "unset", "eng/web")).out).toBe(
    "eng/web has weight 1 and no quota\n",
  );
  expect(line.fake.calls).toEqual(["role eng/web", "roles", "delete role eng/web"]);
});

test.each([
  [["--weight", "0"], "must be a number above zero"],
  [["--limit", "cpus"], "must be amounts such as cpus=4,memory=2GiB"],
])("roles set %j is a mistake of the command line", async (options, why) => {
  const { code, error } = await line.run("roles", "set", "eng", ...options);
  expect([code, error]).toEqual([2, expect.stringContaining(why)]);
});

test("roles set of what a role cannot be is refused with the field and the rule", async () => {
  const { code, error } = await line.run("roles", "set", "eng//web", "--limit", "cups=1");
  expect(code).toBe(1);
  expect(error).toContain("must not begin or end with '/'");
  expect(error).toContain("cups");
});
