import * as fc from "fast-check";
import { JobsBench } from "../../../test/benches/jobs-bench";
import { servicesOf } from "../../../test/benches/master-bench";
import { serviceSchema, toServiceSpec } from "../../contract/index";
import { servicesFramework } from "../../frameworks/services/services";
import type { Principal } from "../../model/principal";
import type { ServiceSpec } from "../../model/service";
import type { AgentControl, MasterControl } from "../../ports/control";
import type { MarathonAnswer, MarathonDoor } from "../../ports/control/marathon-door";
import { principalAccess } from "../../api/access/access";
import { guardedMaster } from "../../api/access/guarded-master";
import type { App } from "./apps";
import { createMarathonApi } from "./marathon-api";

type Shown = App["definition"];

let bench: JobsBench;
let door: MarathonDoor;

beforeEach(async () => {
  bench = await JobsBench.with("n1", "n2");
  door = createMarathonApi({ services: servicesFramework, clock: bench.clock });
  await bench.pass(10_000);
});

function send(request: string, body?: unknown, master = bench.control): Promise<MarathonAnswer> {
  const [method = "", url = ""] = request.split(" ");
  const [path = "", query] = url.split("?");
  return door.answer({
    ...{ method, path: path.split("/"), query: new URLSearchParams(query), body, master },
    ...{ accept: undefined, caller: undefined, commandImage: undefined, doorAddress: undefined },
    agent: {} as AgentControl,
  });
}

const ask = (request: string, body?: unknown, master?: MasterControl): Promise<MarathonAnswer> =>
  bench.settled(send(request, body, master), 500);

/** Expects a success, and lets the deployment end. */
async function done(request: string, body?: unknown): Promise<unknown> {
  const { status = 200, body: said } = await ask(request, body);
  if (status >= 300) throw new Error(`${status} ${JSON.stringify(said)}`);
  if (!request.startsWith("GET")) await bench.pass(20_000);
  return said;
}

const shown = async (id: string): Promise<Shown> =>
  ((await done(`GET apps${id}`)) as { app: Shown }).app;
const ids = async (query = ""): Promise<string[]> =>
  ((await done(`GET apps?${query}`)) as { apps: Shown[] }).apps.map(({ id }) => id);
const stored = (name: string): ServiceSpec | undefined => bench.store.state.services[name];
const running = (): string[] => bench.tasks().map((id) => id.split(".")[0] ?? "");

const docker = { image: "web:1" };
const app = (id: string, more: object = {}): object => ({
  id,
  cpus: 0.01,
  mem: 4,
  container: { docker },
  ...more,
});
const tooLarge = { mem: 10_000_000 };

describe("an app's user", () => {
  it.each([
    [{ docker }, undefined],
    [{ docker: { ...docker, parameters: [{ key: "user", value: "33" }] } }, "33"],
    [{ type: "MESOS", docker }, "deploy"],
  ])("with %j is shown, and the container's is %s", async (container, user) => {
    await done("POST apps", app("web", { user: "deploy", container }));
    expect(stored("web")?.container?.user).toBe(user);
    expect(await shown("/web")).toMatchObject({ user: "deploy" });
  });

  it("becomes Docker's parameter if 0.3.0 has applied it, and no task restarts", async () => {
    await done("POST apps", app("web", { user: "deploy" }));
    const asOld = (spec: ServiceSpec): ServiceSpec => ({
      ...spec,
      container: { ...spec.container, user: "deploy" },
    });
    await bench.settled(servicesOf(bench.control).editService("web", asOld), 500);
    await bench.pass(20_000);
    const tasks = bench.tasks();
    bench.beforeMigration = () => Promise.resolve();
    await bench.changeMaster();
    await bench.pass(20_000);
    const parameters = [{ key: "user", value: "deploy" }];
    expect(await shown("/web")).toMatchObject({ container: { docker: { parameters } } });
    await done("PUT apps/web", await shown("/web"));
    await done("PUT apps/web", { instances: 2 });
    expect(bench.tasks()).toEqual(expect.arrayContaining(tasks));
    await done("PUT apps/web", { env: { A: "1" } });
    expect(stored("web")?.container?.user).toBe("deploy");
    await done("PUT apps/web", { container: { docker } });
    expect(stored("web")?.container?.user).toBeUndefined();
  });
});

describe("an app", () => {
  it("is created once, and its tasks learn who they are", async () => {
    const posted = app("shop/web", { labels: { "HAPROXY-GROUP": "external" } });
    const { status, body } = await ask("POST apps", posted);
    const { version } = body as Shown;
    expect({ status, body }).toMatchObject({
      status: 201,
      body: { id: "/shop/web", portDefinitions: [{ port: 10_000 }], deployments: [{}], tasks: [] },
    });
    expect(stored("shop-web")?.env).toMatchObject({
      MARATHON_APP_ID: "/shop/web",
      MARATHON_APP_VERSION: version,
      MARATHON_APP_LABEL_HAPROXY_GROUP: "external",
      MARATHON_APP_RESOURCE_MEM: "4.0",
    });
    expect((await ask("POST apps", posted)).status).toBe(409);
    await done("DELETE apps/shop/web?force=True");
    expect(bench.tasks()).toEqual([]);
    expect((await ask("GET apps/shop/web")).status).toBe(404);
  });

  it("comes back as it was posted, and neither sending it again nor scaling replaces a task", async () => {
    const text = fc.string({ unit: "grapheme", maxLength: 8 }).filter((one) => !one.includes("\0"));
    const texts = fc.dictionary(fc.stringMatching(/^[A-Z]\w{0,5}$/), text, {
      maxKeys: 3,
      noNullPrototype: true,
    });
    const number = fc.integer({ min: 1, max: 9999 });
    const portMappings = fc.array(
      fc.record(
        { containerPort: number, hostPort: fc.constant(0), servicePort: number, labels: texts },
        { requiredKeys: ["containerPort"] },
      ),
      { minLength: 1, maxLength: 3 },
    );
    const network = fc.oneof(
      fc.array(number, { minLength: 1, maxLength: 3 }).map((ports) => ({ ports })),
      number.map((port) => ({
        portDefinitions: [{ port, name: "a-rather-long-name", protocol: "tcp" }],
      })),
      portMappings.map((all) => ({
        container: { docker: { ...docker, network: "BRIDGE", portMappings: all } },
      })),
      portMappings.map((all) => ({
        container: { docker, portMappings: all },
        networks: [{ mode: "container/bridge" }],
      })),
    );
    const keys = fc.record(
      {
        cmd: text,
        env: texts,
        labels: texts,
        disk: number,
        backoffSeconds: number,
        mem: fc.constantFrom(0.5, 4.25, 16),
        uris: fc.constant(["https://example.org/a.tgz"]),
        constraints: fc.constant([["hostname", "MAX_PER", "9"]]),
        healthChecks: fc.array(
          fc.record({ protocol: fc.constantFrom("HTTP", "MESOS_TCP"), intervalSeconds: number }),
          { maxLength: 2 },
        ),
        upgradeStrategy: fc.constant({ minimumHealthCapacity: 0.5, maximumOverCapacity: 0.5 }),
        unreachableStrategy: fc.constant("disabled"),
      },
      { requiredKeys: [] },
    );
    const property = fc.property(network, keys, async (ports, more) => {
      const posted = JSON.parse(JSON.stringify(app("/a/b", { ...ports, ...more }))) as object;
      await done("PUT apps/a/b", posted);
      const [first, tasks] = [await shown("/a/b"), bench.tasks()];
      expect(first).toMatchObject(posted);
      // mesosphere/marathon#3172 and #2360
      for (const again of [posted, first]) {
        await done("PUT apps/a/b", again);
        await done("PUT groups/a", { apps: [again] });
      }
      expect(await shown("/a/b")).toEqual(first);
      // mesosphere/marathon#743 and #221
      await done("PUT apps/a/b", { instances: 4 });
      expect(await shown("/a/b")).toMatchObject(posted);
      expect(bench.tasks()).toHaveLength(4);
      expect(bench.tasks()).toEqual(expect.arrayContaining(tasks));
      await done("DELETE apps/a/b");
    });
    await fc.assert(property, { seed: 37, numRuns: 40 });
  }, 60_000);

  it("keeps its service ports through an update, and shares them with no other app", async () => {
    await done("PUT apps", [app("a", { ports: [0, 10_001] }), app("b", { ports: [0] })]);
    await done("PUT apps/a", { ports: [0, 0, 0], env: { A: "1" } });
    expect((await shown("/a")).ports).toEqual([10_000, 10_001, 10_003]);
    expect((await shown("/b")).portDefinitions).toMatchObject([{ port: 10_002 }]);
  });

  it("takes a change to the old or the new form of a fetched definition", async () => {
    await done("POST apps", app("a", { uris: ["http://h/1"], cmd: "run" }));
    await done("PUT apps/a", { ...(await shown("/a")), uris: ["http://h/2"] });
    expect(stored("a")?.provision?.artifacts).toMatchObject([{ url: "http://h/2" }]);
    await done("PUT apps/a", {
      ...(await shown("/a")),
      fetch: [{ uri: "http://h/3" }],
      args: ["x"],
    });
    expect(stored("a")).toMatchObject({
      command: ["x"],
      provision: { artifacts: [{ url: "http://h/3" }] },
    });
    expect(stored("a")?.container?.entrypoint).toBeUndefined();
  });

  it("loses none of several updates at once", async () => {
    await done("POST apps", app("a"));
    const updates = [{ instances: 3 }, { env: { A: "1" } }, { labels: { b: "2" } }, { cmd: "run" }];
    await bench.settled(
      Promise.all(updates.map((one) => send("PATCH apps/a?force=true", one))),
      2000,
    );
    expect(await shown("/a")).toMatchObject(Object.assign({}, ...updates) as object);
  });

  it("is replaced as a whole with partialUpdate=false, and PATCH creates none", async () => {
    expect((await ask("PATCH apps/a", app("a"))).status).toBe(404);
    expect((await ask("PUT apps/a", app("a", { env: { A: "1" } }))).status).toBe(201);
    await done("PUT apps/a?partialUpdate=false&force=true", app("a"));
    expect((await shown("/a")).env).toEqual({});
  });

  it("restarts, and goes back to an earlier version after a change of master", async () => {
    const { version } = (await done("POST apps", app("a", { cmd: "one" }))) as Shown;
    const tasks = bench.tasks();
    await done("POST apps/a/restart");
    expect(bench.tasks()).toHaveLength(1);
    expect(bench.tasks()).not.toEqual(tasks);
    await done("PUT apps/a", { cmd: "two", instances: 2 });
    await bench.changeMaster();
    await bench.pass(20_000);
    const { versions } = (await done("GET apps/a/versions")) as { versions: string[] };
    expect(versions).toEqual([(await shown("/a")).version, expect.any(String), version]);
    expect(await done(`GET apps/a/versions/${version}`)).toMatchObject({ cmd: "one", version });
    await done("PUT apps/a", { version });
    expect(await shown("/a")).toMatchObject({ cmd: "one", instances: 1 });
    expect((await ask("PUT apps/a", { version: "2001-01-01T00:00:00.000Z" })).status).toBe(404);
  });

  it("is found by cmd, id and label", async () => {
    await done("PUT apps", [
      app("x/a", { cmd: "Sleep 1" }),
      app("y/b", { labels: { tier: "db" } }),
    ]);
    expect([await ids("cmd=sleep"), await ids("id=/y"), await ids("label=tier==db")]).toEqual([
      ["/x/a"],
      ["/y/b"],
      ["/y/b"],
    ]);
    expect(await done("GET apps/x/*")).toMatchObject({ "*": [{ id: "/x/a" }] });
    expect((await ask("GET apps?label=a=b")).status).toBe(400);
  });

  it.each([
    ["POST apps", app("Web"), 422, "/id"],
    ["POST apps", app("b", { ipAddress: { networkName: "dcos" } }), 422, "/ipAddress"],
    ["POST apps", app("b", { uris: ["file:///etc/docker.tar.gz"] }), 422, "/fetch"],
    ["POST apps", app("b", { env: { A: "a".repeat(40_000) } }), 422, "/env/A"],
    ["POST apps", { id: "b", cmd: "run" }, 422, "command image"],
    ["POST apps", app("a-b"), 409, "as '/a/b' is"],
    ["POST apps", app("a"), 409, "an app and a group"],
    ["POST apps", app("a/b/c"), 409, "an app and a group"],
    ["POST apps", [], 400, "must be an object"],
    ["PUT apps/a/b", { instanses: 3 }, 422, "/instanses"],
    ["PUT apps/a/b", app("other"), 422, "which the path names"],
    ["PUT apps/a/b", { dependencies: ["/a"] }, 422, "cycle"],
    ["PUT apps", [app("c"), app("d", { executor: "/bin/x" })], 422, "app /d"],
    ["POST pods", { id: "p" }, 422, "no pods"],
    ["POST groups", { id: "g", pods: [{ id: "p" }] }, 422, "no pods"],
    ["POST groups", { id: "g" }, 422, "only through its apps"],
    ["POST groups", { id: "a", apps: [app("c")] }, 409, "already created"],
    ["DELETE apps", undefined, 405, "GET, POST, PUT, PATCH"],
  ])("%s is refused, and changes nothing (%#)", async (request, body, status, words) => {
    await done("POST apps", app("a/b"));
    const before = bench.store.state.services;
    expect(await ask(request, body)).toMatchObject({
      status,
      body: { message: expect.stringContaining(words) as string },
    });
    expect(bench.store.state.services).toEqual(before);
  });

  it("is locked until its deployment has ended", async () => {
    const { deploymentId: id } = (await done("PUT apps/a", app("a", tooLarge))) as {
      deploymentId: string;
    };
    expect(await ask("PUT apps/a", { mem: 4 })).toMatchObject({
      status: 409,
      body: { deployments: [{ id }] },
    });
    await done("PUT apps/a?force=true", { mem: 4 });
    await done("PUT apps/a", { instances: 2 });
  });

  it.each([{ read: ["services"] }, { launch: ["services"] }])(
    "is not changed with the rights %j alone",
    async (rights) => {
      const find = (): Principal => ({ name: "guest", rights, tokens: [], certificates: [] });
      const access = principalAccess("guest", {
        named: find,
        withToken: find,
        withCertificate: find,
      });
      await expect(
        ask("PUT apps/a", app("a"), guardedMaster(bench.control, access)),
      ).rejects.toMatchObject({ fault: "forbidden" });
    },
  );
});

describe("a group", () => {
  const shop = (db: object = {}, env: object = {}): object => ({
    id: "/shop",
    apps: [app("db", { env, ...db })],
    groups: [
      { id: "front", dependencies: ["../api"], apps: [app("web", { env })] },
      { id: "api", apps: [app("v1", { env, dependencies: ["/shop/db"] })] },
    ],
  });

  // mesosphere/marathon#1024 and #5510
  it("starts an app only when its dependencies are ready, also under the next master", async () => {
    await done("POST groups", shop(tooLarge));
    await bench.changeMaster();
    await bench.pass(60_000);
    expect(running()).toEqual([]);
    expect(
      servicesOf(bench.control)
        .services()
        .map(({ problem }) => problem),
    ).toContain(
      "the new version starts when its dependencies have all their instances ready: shop-db",
    );
    await done("PUT apps/shop/db?force=true", { mem: 4 });
    expect(running()).toEqual(["shop-api-v1", "shop-db", "shop-front-web"]);
  });

  it("keeps the old tasks of an app while a dependency's update hangs", async () => {
    await done("POST groups", shop());
    const others = (): string[] => bench.tasks().filter((id) => !id.startsWith("shop-db"));
    const before = others();
    await done("PUT groups/shop", shop(tooLarge, { A: "1" }));
    expect(others()).toEqual(before);
    await done("PUT groups/shop?force=true", shop({}, { A: "1" }));
    expect(others().filter((id) => !before.includes(id))).toHaveLength(2);
  });

  it("is shown as a tree, and a dry run shows the order", async () => {
    const steps = ["/shop/db", "/shop/api/v1", "/shop/front/web"].map((id) => ({
      actions: [
        { action: "StartApplication", app: id },
        { action: "ScaleApplication", app: id },
      ],
    }));
    expect(await done("PUT groups/shop?dryRun=true", shop())).toEqual({ steps });
    expect(await ids()).toEqual([]);
    await done("PUT groups/shop", shop());
    const groups = [
      { id: "/shop/api", dependencies: [] },
      { id: "/shop/front", dependencies: ["/shop/api"], apps: [{ id: "/shop/front/web" }] },
    ];
    expect(await done("GET groups")).toMatchObject({
      id: "/",
      apps: [],
      groups: [{ id: "/shop", apps: [{ id: "/shop/db" }], groups }],
    });
  });

  it("scales by a factor, keeps counts that an update omits, and goes back", async () => {
    const { version } = (await done("POST groups", shop({ instances: 10 }))) as Shown;
    await done("PUT groups/shop", { scaleBy: 1.1 });
    expect(bench.tasks()).toHaveLength(11 + 2 + 2);
    // mesosphere/marathon#659
    await done("PUT groups/shop", shop());
    expect(bench.tasks()).toHaveLength(11 + 2 + 2);
    await done("POST apps", app("shop/late"));
    await done("PUT groups/shop", { version });
    expect(bench.tasks()).toHaveLength(10 + 1 + 1);
  });

  it("loses only the parts that an update replaces", async () => {
    await done("POST groups", shop());
    await done("PUT groups/shop", { apps: [app("cache")] });
    expect(await ids()).toEqual(["/shop/api/v1", "/shop/cache", "/shop/front/web"]);
    await done("PUT groups/shop", { groups: [{ id: "front" }] });
    expect(await ids()).toEqual(["/shop/cache", "/shop/front/web"]);
    await done("DELETE groups/shop");
    expect((await ask("GET groups/shop")).status).toBe(404);
  });

  it("can be deleted after its last app", async () => {
    await done("POST apps", app("shop/web"));
    expect((await ask("DELETE groups/shop/web")).status).toBe(404);
    await done("DELETE apps/shop/web");
    expect(await done("DELETE groups/shop")).toHaveProperty("deploymentId");
    expect(await done("GET deployments")).toEqual([]);
  });

  it("may have five hundred apps", async () => {
    const apps = Array.from({ length: 500 }, (_, at) =>
      app(`a${at}`, { instances: 0, dependencies: at > 0 ? ["a0"] : [] }),
    );
    expect((await bench.settled(send("POST groups", { id: "many", apps }), 5000)).status).toBe(201);
    expect(await ids()).toHaveLength(500);
  }, 120_000);
});

describe("a service of a program", () => {
  const input = {
    name: "db",
    image: "db:1",
    env: { A: "1" },
    ports: [{ name: "sql", containerPort: 5432, public: true }],
    health: { kind: "grpc", port: "sql", intervalMs: 250 },
    readiness: { kind: "tcp", port: "sql" },
    tags: ["primary"],
    container: { capAdd: ["IPC_LOCK"], volumes: [{ source: "cache", target: "/cache" }] },
    provision: { secrets: { PASSWORD: "hunter2" }, secretEnv: ["PASSWORD"] },
  };
  const spec = toServiceSpec(serviceSchema.parse(input), () => "digest");

  beforeEach(async () => {
    await bench.settled(servicesOf(bench.control).putService(spec));
    await bench.pass(20_000);
  });

  it("is visible without its secrets", async () => {
    const found = await shown("/db");
    expect(found).toMatchObject({
      env: { A: "1" },
      container: { portMappings: [{ containerPort: 5432 }] },
    });
    expect(
      JSON.stringify([
        found,
        await done("GET groups"),
        await done(`GET apps/db/versions/${found.version}`),
      ]),
    ).not.toMatch(/hunter2|digest/);
  });

  it.each(["PUT apps/db", "POST apps/db/restart", "DELETE apps/db"])(
    "needs force for %s",
    async (request) => {
      const tasks = bench.tasks();
      expect((await ask(request, { instances: 2 })).status).toBe(409);
      await done(`${request}?force=true`, { instances: 2 });
      expect(bench.tasks()).not.toEqual(tasks);
    },
  );

  it("keeps all that an app cannot express", async () => {
    const tasks = bench.tasks();
    await done("PUT apps/db?force=true", { instances: 2 });
    expect(bench.tasks()).toEqual(expect.arrayContaining(tasks));
    const fetched = await shown("/db");
    const volumes = [{ hostPath: "/srv", containerPath: "/data" }];
    const container = {
      docker: { image: "db:2" },
      volumes,
      portMappings: [{ name: "sql", containerPort: 5433 }],
    };
    await done("PUT apps/db?force=true", { ...fetched, env: { B: "2" }, container });
    expect({ ...stored("db"), version: undefined, imageBuild: undefined }).toEqual({
      ...spec,
      instances: 2,
      image: "db:2",
      env: { B: "2" },
      ports: [{ ...spec.ports[0], containerPort: 5433 }],
      container: {
        ...spec.container,
        volumes: [
          { source: "/srv", target: "/data", readOnly: false },
          ...(spec.container?.volumes ?? []),
        ],
      },
    });
  });

  it.each([{ disk: 5 }, { env: { PASSWORD: "plain" } }])("refuses %j", async (update) => {
    expect((await ask("PUT apps/db?force=true", update)).status).toBe(422);
  });

  it("takes a new user", async () => {
    await done("PUT apps/db?force=true", { user: "70" });
    expect(await shown("/db")).toMatchObject({ user: "70" });
  });

  it("outlives changes of the root group that do not name it", async () => {
    await done("PUT groups?force=true", { apps: [app("web")] });
    await done("PUT groups", await done("GET groups"));
    await done("DELETE groups?force=true");
    expect(await ids()).toEqual(["/db"]);
  });
});

describe("without a store", () => {
  it("a change is to be repeated, unless its write has begun", async () => {
    bench.store.away = "no leader";
    await expect(ask("POST apps", app("a"))).rejects.toMatchObject({ fault: "store-unavailable" });
    await expect(ask("POST apps", app("a"))).rejects.toMatchObject({ fault: "recovering" });
    await bench.changeMaster();
    await bench.pass(5000);
    await expect(ask("POST apps", app("a"))).rejects.toMatchObject({ fault: "recovering" });
    bench.store.away = undefined;
    await bench.pass(60_000);
    expect((await ask("POST apps", app("a"))).status).toBe(201);
  });

  it("a kill that also scales kills nothing", async () => {
    await done("POST apps", app("a"));
    const ids = bench.tasks();
    bench.store.away = "no leader";
    await expect(ask("POST apps", app("b"))).rejects.toThrow("no leader");
    const killing = ask("POST tasks/delete?scale=true", { ids });
    await expect(killing).rejects.toMatchObject({ fault: "recovering" });
    await bench.pass(5000);
    expect(bench.tasks()).toEqual(ids);
  });
});

describe("a list that takes longer than a slice", () => {
  /** Each app takes a whole slice, and each pause ten seconds. */
  async function slowDown(): Promise<jest.Mock> {
    const container = { docker: { image: "web:1" } };
    for (const id of ["/a", "/b"]) await done("POST apps", { id, container, cpus: 0.1, mem: 32 });
    let nowMs = 0;
    const after = jest.fn((_delayMs: number, run: () => void) => bench.clock.after(10_000, run));
    const clock = { nowMs: () => (nowMs += 100), wallMs: () => bench.clock.wallMs(), after };
    door = createMarathonApi({ services: servicesFramework, clock });
    return after;
  }

  it.each(["apps", "apps/*", "groups", "groups/apps", "tasks", "queue"])(
    "pauses in %s",
    async (path) => {
      const pause = await slowDown();
      await bench.settled(send(`GET ${path}`), 30_000);
      expect(pause).toHaveBeenCalledTimes(2);
    },
  );

  it("outlasts the deletion of an app", async () => {
    await slowDown();
    const list = send("GET apps?embed=apps.lastTaskFailure");
    await done("DELETE apps/b");
    expect(await bench.settled(list, 30_000)).toMatchObject({ body: { apps: [{ id: "/a" }] } });
  });
});
