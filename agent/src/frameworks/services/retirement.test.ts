import { DeployBench } from "../../../test/benches/deploy-bench";
import { silentLog } from "../../../test/fakes/silent-log";
import { serviceSpec } from "../../../test/samples/specs";
import type { ServiceSpec } from "../../model/service";
import { leadsTo } from "../../model/leads-to";
import { ControlError } from "../../ports/control";
import { unexpectedError } from "../kit/unexpected";
import { SpecWriter } from "./versions/spec-writer";
import { serviceProblems } from "./views/problems";

let bench: DeployBench;

beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
  await put("web");
});

async function put(name: string, more: Partial<ServiceSpec> = {}): Promise<string> {
  const spec = serviceSpec(name, { instances: 1, ...more });
  const { version } = await bench.cluster.settled(bench.services.putService(spec));
  await bench.pass(30_000);
  return version;
}

const retire = async (name: string): Promise<readonly string[]> =>
  (await bench.cluster.settled(bench.services.retireService(name))).users;
const names = (): string[] => bench.services.services().map(({ spec }) => spec.name);
const tasksOf = (name: string): string[] =>
  bench.cluster.tasks().filter((id) => id.startsWith(`${name}.`));

const ways: readonly (readonly [string, (target: string) => Partial<ServiceSpec>])[] = [
  ["a link", (target) => ({ links: { shop: target } })],
  ["a variable", (target) => ({ env: { URL: `http://${target}.service.consul:80` } })],
  ["a load balancer's rule", (target) => ({ env: { RULES: `x\n_${target}._tcp.service.consul` } })],
  ["a command", (target) => ({ command: ["curl", `blue.${target}.service.dc1.consul`] })],
];

describe.each(ways)("a removed service that %s leads to", (_, to) => {
  it.each(["web", "web--admin"])("as %s runs on until its user has changed over", async (name) => {
    await put("front", to(name));
    const before = tasksOf("web");
    expect(await retire("web")).toEqual(["service 'front'"]);
    await bench.cluster.changeMaster();
    await put("shop");
    expect(tasksOf("web")).toEqual(before);
    await put("front", to("shop"));
    expect(names()).toEqual(["front", "shop"]);
    expect(tasksOf("web")).toEqual([]);
  });
});

describe("a failure of the removal", () => {
  afterEach(() => jest.restoreAllMocks());

  const inLog = [
    unexpectedError,
    {
      work: "removing retired services",
      error: expect.stringContaining("TypeError: users is not iterable") as unknown,
    },
  ];

  it.each([
    ["reaches the log once if it is a TypeError", new TypeError("users is not iterable"), [inLog]],
    [
      "stays out of the log if the store is down",
      new ControlError("store-unavailable", "no leader"),
      [],
    ],
  ])("%s, and the removal is tried again", async (_, error, lines) => {
    const logged = jest.spyOn(silentLog, "error");
    const removal = jest.spyOn(SpecWriter.prototype, "deleteIfRetired").mockRejectedValue(error);
    await put("front", { links: { web: "web" } });
    await retire("web");
    await put("front");
    expect(removal.mock.calls.length).toBeGreaterThan(1);
    expect(logged.mock.calls).toEqual(lines);
    removal.mockRestore();
    await bench.pass(5000);
    expect(names()).toEqual(["front"]);
  });
});

describe("a removed service", () => {
  const linked = { links: { web: "web" } };

  it.each([
    ["nothing leads to it", {}, { env: { URL: "my-web.service.consul" } }],
    ["only it leads to itself", linked, {}],
    ["only it leads to its second port", { links: { own: "web--admin" } }, {}],
    ["it is exclusive", { exclusive: true }, linked],
    ["it has no instance", { instances: 0 }, linked],
  ])("is deleted at once if %s", async (_, own, ofOther) => {
    await put("web", own);
    await put("front", ofOther);
    expect(await retire("web")).toEqual([]);
    expect(names()).toEqual(["front"]);
  });

  it("is deleted at once if the name in use is the whole name of another service", async () => {
    await put("web--admin");
    await put("front", {
      links: { admin: "web--admin--metrics" },
      command: ["web--admin.service."],
    });
    expect(await retire("web")).toEqual([]);
    expect(await retire("web--admin")).toEqual(["service 'front'"]);
  });

  it("stays for a job", async () => {
    await bench.cluster.put({ name: "report", image: "job", links: { web: "web--admin" } });
    expect(await retire("web")).toEqual(["job 'report'"]);
    await bench.cluster.put({ name: "report", image: "job" });
    await bench.pass(10_000);
    expect(names()).toEqual([]);
  });

  it("stays while a rollback could bring back a user of it", async () => {
    await put("front", { ...linked, exclusive: true });
    await retire("web");
    const spec = serviceSpec("front", { instances: 1, exclusive: true, image: "broken" });
    const { version } = await bench.cluster.settled(bench.services.putService(spec));
    for (let round = 0; round < 60; round++) {
      for (const id of tasksOf(`front.${version}`)) await bench.cluster.end(id, "TASK_FAILED");
      await bench.pass(500);
    }
    expect(bench.view("front").rolledBack?.from).toBe(version);
    expect(names()).toEqual(["front", "web"]);
  });

  it("stays for a removed user, and both go when they only lead to each other", async () => {
    await put("web", { links: { api: "api" } });
    await put("api", linked);
    await put("front", linked);
    await retire("web");
    expect(await retire("api")).toEqual(["service 'web'"]);
    await bench.pass(30_000);
    expect(names()).toEqual(["api", "front", "web"]);
    await put("front");
    expect(names()).toEqual(["front"]);
  });

  it("that is declared again stays for good, also after a rollback", async () => {
    await put("front", linked);
    await retire("web");
    await bench.cluster.settled(bench.services.restartService("web"));
    await bench.pass(30_000);
    expect(bench.view().retired).toMatchObject({ users: ["service 'front'"] });
    await bench.crash((await bench.deploy({ instances: 1, image: "broken" })).version);
    expect(bench.view().rolledBack).toBeDefined();
    await put("front");
    expect(bench.view().retired).toBeUndefined();
  });

  it("becomes a standing problem that names its users", async () => {
    await put("front", linked);
    await retire("web");
    expect(bench.services.why("web").summary).toContain("a deploy has removed it");
    await bench.pass(540_000);
    expect(serviceProblems(bench.view())).toEqual([]);
    await bench.pass(120_000);
    expect(serviceProblems(bench.view())).toMatchObject([
      { cause: "retired", message: expect.stringContaining("service 'front'") as string },
    ]);
  });
});

test("a long text is searched in a time that grows with its length", () => {
  const definition = { links: {}, text: `${"a-".repeat(2_000_000)} web.service.consul` };
  expect([...leadsTo(definition)]).toEqual(["web"]);
});
