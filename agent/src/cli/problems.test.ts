import { CommandLine } from "../../test/benches/command-line";
import { sampleNode, sampleService } from "../../test/samples/views";
import { serviceSchema, toServiceSpec, type VolumeView } from "../contract/index";
import { builtInFrameworks } from "../frameworks/built-in";
import { readStored } from "../model/definition/read";
import { volumeFields } from "../model/volume/volume";
import { ControlError, stillRecovering } from "../ports/control";
import { problemSamples } from "../master/problems/metrics";

let line: CommandLine;

beforeAll(async () => {
  line = await CommandLine.at("127.77.5.91");
});
beforeEach(() => line.start());
afterEach(() => line.close());

function breakCluster(): void {
  const service = (name: string): ReturnType<typeof sampleService> =>
    sampleService(toServiceSpec(serviceSchema.parse({ name, image: "nginx" }), () => ""));
  const certificate = { domains: [], notAfterMs: 1, delivered: true, problem: "it was refused" };
  line.fake.serviceViews = [
    { ...service("front"), certificate },
    { ...service("web"), phase: "failing", problem: "it ends\nat once" },
    { ...service("new"), phase: "deploying" },
  ];
  line.fake.nodeViews = [
    { ...sampleNode("n1"), draining: true },
    { ...sampleNode("n2"), status: "dead" },
    { ...sampleNode("n3"), status: "dead", gone: true },
  ];
}

test("a cluster that is well has no problems", async () => {
  expect((await line.run("problems")).out).toBe("no problems\n");
});

test("status, problems and the metric show one list: errors first, a cause before its effect", async () => {
  breakCluster();
  const list = [
    "SEVERITY  OF             CAUSE        PROBLEM",
    "error     node n2        lost         it is dead or cut off: check its machine",
    "error     service web    failing      it ends at once",
    "warning   service front  certificate  its certificate expires at 1970-01-01T00:00:00.001Z: it was refused",
    "",
  ].join("\n");
  expect((await line.run("problems")).out).toBe(list);
  expect((await line.run("status")).out).toContain(
    `DOCKER   ok\nBACKUP   voters: none yet; no repository\n\n${list}`,
  );
  expect([...problemSamples(line.fake.control(), builtInFrameworks)].filter(Boolean)).toMatchObject(
    [
      { labels: { kind: "node", name: "n2", cause: "lost", severity: "error" }, value: 1 },
      { labels: { kind: "service", name: "web", cause: "failing", severity: "error" } },
      { labels: { kind: "service", name: "front", cause: "certificate", severity: "warning" } },
    ],
  );
});

test("status names the versions that services tell, which is no problem", async () => {
  const spec = toServiceSpec(serviceSchema.parse({ name: "db", image: "db" }), () => "");
  line.fake.serviceViews = [{ ...sampleService(spec), programVersions: ["Db 1.1", "Db 1.2"] }];
  const { code, out } = await line.run("status", "--check");
  expect([code, out]).toEqual([0, expect.stringContaining("\nSERVICE  db runs Db 1.1, Db 1.2\n")]);
});

test("status --check tells the worst problem by its exit code, and status alone does not", async () => {
  const check = async (...more: string[]) => (await line.run("status", "--check", ...more)).code;
  expect(await check()).toBe(0);
  breakCluster();
  expect([await check(), await check("--json"), (await line.run("status")).code]).toEqual([
    3, 3, 0,
  ]);
  line.fake.nodeViews = [];
  line.fake.serviceViews = line.fake.serviceViews.filter(({ phase }) => phase !== "failing");
  expect(await line.run("status", "--check")).toMatchObject({
    code: 4,
    out: expect.stringContaining("warning   service front") as string,
  });
});

test("status names the nodes without which a volume's program cannot work, and calls that no problem", async () => {
  const claimed: VolumeView["members"][number] = {
    member: 0,
    state: "claimed",
    summary: "",
    node: undefined,
    epoch: 1,
    form: undefined,
    usedMiB: undefined,
    tasks: [],
    move: undefined,
    problem: undefined,
    givenUp: undefined,
    snapshots: [],
    oldCopies: [],
  };
  const volume = (name: string, places: object[], declared = true, more = {}): VolumeView => ({
    spec: readStored(volumeFields, { name, members: places.length, sizeMiB: 100, ...more }),
    uid: name,
    declared,
    members: places.map((place, member) => ({ ...claimed, member, ...place })),
    lastBackupMs: undefined,
    backupError: undefined,
  });
  line.fake.volumes = () => [
    volume("yarn", [{ node: "n2" }]),
    volume("orders", [{ node: "n1" }]),
    volume("data-namenode", [{ node: "n2" }]),
    volume("pair", [{ node: "n1" }, { node: "n3" }]),
    volume("zk", [{ node: "n1" }, { node: "n2" }], true, { essential: true }),
    volume("store-osd-n3", [{ node: "n3" }], true, { essential: false }),
    volume("uploads", [{ node: "n3", storage: "store" }]),
    volume("destroyed", [{ node: "n3" }], false),
    volume("unused", [{}]),
  ];
  const { code, out } = await line.run("status", "--check");
  expect([code, out.split("\n").filter((row) => row.startsWith("NEEDS"))]).toEqual([
    0,
    [
      "NEEDS    node n1 is needed by orders, zk",
      "NEEDS    node n2 is needed by data-namenode, yarn, zk",
    ],
  ]);
});

test("a store that cannot be read is a problem, and hides no other", async () => {
  breakCluster();
  line.fake.volumes = () => {
    throw new ControlError("store-unavailable", "Consul has no leader");
  };
  const listed = JSON.parse((await line.run("problems", "--json")).out) as unknown[];
  expect(listed.slice(0, 2)).toMatchObject([{ kind: "store", cause: "down" }, { name: "n2" }]);
});

test("a new master says that it has no list yet, and status still answers", async () => {
  breakCluster();
  line.fake.volumes = () => {
    throw stillRecovering();
  };
  const { code, out } = await line.run("status");
  expect(code).toBe(0);
  expect(out).toMatch(/cannot be listed: .*the master has just changed/);
  expect((await line.run("status", "--check")).code).toBe(1);
  expect([...problemSamples(line.fake.control(), builtInFrameworks)].filter(Boolean)).toEqual([]);
});
