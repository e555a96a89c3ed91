import { DeployBench } from "../../../test/benches/deploy-bench";
import { serviceSpec } from "../../../test/samples/specs";
import type { ServiceSpec } from "../../model/service";
import { serviceProblems } from "./views/problems";

let bench: DeployBench;
const secrets = (values: Record<string, string>) => ({
  provision: {
    secrets: Object.entries(values).map(([name, value]) => ({ name, value, digest: value })),
  },
});
const urlWith = (password: string) =>
  `postgres://shop:${encodeURIComponent(password)}@database-url.uses.internal/shop`;
const links = { "database-url.uses.internal": "db" };

async function put(name: string, changes: Partial<ServiceSpec>, passMs = 30_000) {
  await bench.cluster.settled(
    bench.services.putService(serviceSpec(name, { instances: 1, ...changes })),
  );
  await bench.pass(passMs);
}
const db = (password: string) => put("db", { keepsFormer: ["password"], ...secrets({ password }) });
const client = (password: string, more: Partial<ServiceSpec> = {}) => ({
  links,
  ...secrets({ DATABASE_URL: urlWith(password) }),
  ...more,
});

/** The secrets that the service's tasks have. */
function filesOf(name: string): string[] {
  const tasks = [...bench.cluster.agents.values()].flatMap(({ tasks }) => [...tasks.values()]);
  const files = tasks
    .filter(({ spec }) => spec.catalogName === name)
    .flatMap(({ spec }) => spec.provision?.secrets ?? []);
  return [...new Set(files.map(({ name, value }) => `${name}=${value}`))];
}

beforeEach(async () => {
  bench = await DeployBench.with("n1", "n2", "n3");
  await db("old: ü");
  await put("web", client("old: ü"));
});

it("keeps a former password until its client has the new one, also under another master", async () => {
  await db("new");
  await bench.cluster.changeMaster();
  await bench.pass(60_000);
  expect(filesOf("db")).toEqual(["password=new", "password.former-01=old: ü"]);
  expect(JSON.stringify(bench.view("db"))).not.toContain("old: ü");
  await put("web", client("new"), 60_000);
  expect(filesOf("db")).toEqual(["password=new"]);
  expect(bench.view("db").formerPasswords).toBeUndefined();
});

it("changes nothing when the same definition is deployed meanwhile, or afterwards", async () => {
  await db("new");
  const tasks = bench.cluster.tasks();
  await db("new");
  expect(bench.cluster.tasks()).toEqual(tasks);
  await put("web", client("new"), 60_000);
  const later = bench.cluster.tasks();
  await db("new");
  expect(bench.cluster.tasks()).toEqual(later);
});

it("keeps each password of several changes, but not one that is declared again", async () => {
  await db("new");
  await db("newer");
  await db("new");
  expect(filesOf("db")).toEqual([
    "password=new",
    "password.former-01=old: ü",
    "password.former-02=newer",
  ]);
});

it("does not wait for the service itself, which may keep the value for another purpose", async () => {
  await put("db", { keepsFormer: ["password"], ...secrets({ password: "new", group: "old: ü" }) });
  await put("web", client("new"), 60_000);
  expect(filesOf("db")).toEqual(["password=new", "group=old: ü"]);
});

it("brings no ended password back by a rollback of the server, or of a client without uses", async () => {
  const [old, now] = ["a".repeat(64), "b".repeat(64)];
  for (const [password, image] of [
    [old, "one:1"],
    [now, "one:2"],
  ] as const) {
    await put("cache", { image, keepsFormer: ["password"], ...secrets({ password }) });
    await put(
      "app",
      {
        image,
        ...secrets({ url: `redis://default:${password}@cache`, key: password.toUpperCase() }),
      },
      60_000,
    );
  }
  for (const name of ["app", "cache"]) {
    const history = await bench.cluster.settled(bench.services.serviceHistory(name));
    await bench.cluster.settled(bench.services.rollbackService(name, history.at(-1)?.version));
    await bench.pass(60_000);
    expect(bench.view(name).spec.image).toBe("one:1");
  }
  expect(filesOf("cache")).toEqual([`password=${now}`]);
  expect(filesOf("app")).toEqual([`url=redis://default:${now}@cache`, `key=${old.toUpperCase()}`]);
});

it("brings no ended password back to a client that `uses` gives the password alone", async () => {
  const app = (image: string, password: string) => {
    const own = { image, links: { "db-password.uses.internal": "db" } };
    return put(
      "web",
      { ...own, ...secrets({ DB_PASSWORD: password, OWN_PASSWORD: password }) },
      60_000,
    );
  };
  await app("one:1", "old: ü");
  await db("new");
  await app("one:2", "new");
  await bench.cluster.settled(bench.services.rollbackService("web", undefined));
  await bench.pass(60_000);
  expect(bench.view("web").spec.image).toBe("one:1");
  expect(filesOf("web")).toEqual(["DB_PASSWORD=new", "OWN_PASSWORD=old: ü"]);
});

it("keeps it for a client that is rolled back", async () => {
  await db("new");
  await put("web", client("new", { image: "web:2" }), 100);
  await bench.crash(bench.view().version);
  await bench.pass(60_000);
  expect(filesOf("web")).toEqual([`DATABASE_URL=${urlWith("old: ü")}`]);
  expect(filesOf("db")).toContain("password.former-01=old: ü");
});

it("names a holder after ten minutes, and a restart ends the password without it", async () => {
  await db("new");
  expect(serviceProblems(bench.view("db"))).toEqual([]);
  await bench.pass(600_000);
  expect(serviceProblems(bench.view("db"))[0]?.message).toMatch(
    /for service 'web'.*'covey restart db'/,
  );
  await bench.cluster.settled(bench.services.restartService("db"));
  await bench.pass(30_000);
  expect(filesOf("db")).toEqual(["password=new"]);
  expect(serviceProblems(bench.view("db"))).toEqual([]);
});

it("brings no ended password back by an automatic rollback", async () => {
  await put("db", secrets({ password: "new" }));
  await put("web", client("new", { image: "web:2" }), 100);
  await bench.crash(bench.view().version);
  await bench.pass(60_000);
  expect(bench.view()).toMatchObject({ phase: "running", spec: { image: "web:1" } });
  expect(bench.view().rolledBack).toBeDefined();
  expect(filesOf("web")).toEqual([`DATABASE_URL=${urlWith("new")}`]);
});

it.each([
  ["a link", links, ["service 'other'"]],
  ["no link", {}, undefined],
])("counts a holder of another scope with %s only if it can log in", async (_, links, holders) => {
  await put("other", client("old: ü", { scope: "pr-1", links }));
  await db("new");
  await put("web", client("new"), 60_000);
  expect(bench.view("db").formerPasswords?.holders).toEqual(holders);
});

it("ends a server's password after those of its clients, and those of equals at all", async () => {
  const keeper = (password: string, admin: string) => ({
    keepsFormer: ["password"],
    ...secrets({ password, admin }),
  });
  for (const name of ["one", "two"]) await put(name, keeper("shared", "old: ü"));
  await put("web", client("shared"));
  await db("new");
  for (const name of ["one", "two"]) await put(name, keeper("common", "new"));
  expect(bench.view("db").formerPasswords?.holders).toEqual(["service 'one'", "service 'two'"]);
  await put("web", client("common"), 120_000);
  for (const name of ["db", "one", "two"]) expect(bench.view(name).formerPasswords).toBeUndefined();
});
