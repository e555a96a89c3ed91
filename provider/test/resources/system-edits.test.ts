/** Edits of programs with systems, from the constructs to the provider's whole plan. */
import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, Host, MemberSet, Size } from "../../../constructs/src/index";
import { printed } from "../../../constructs/test/synthesized";
import { accessKey, Driver, type Model, type Outcome, watching } from "./driver";
import { FakeCluster } from "./fake-cluster";

jest.setTimeout(120_000);

type Program = (cluster: Cluster) => unknown;
interface Resource {
  readonly type: string;
  readonly config: Model;
}

let fake: FakeCluster;
let key: string;

beforeAll(async () => {
  fake = await FakeCluster.make();
  key = accessKey([await fake.listen()]);
});
afterEach(() => void (fake.dryRun = undefined));
afterAll(() => fake.close());

/** The volumes, jobs and services by their addresses, with references resolved as Terraform does. */
function resourcesOf(program: Program): Map<string, Resource> {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "prod", { voters: 1, trustedNetwork: true });
  for (const n of [1, 2, 3]) cluster.addNode(`n${n}`, Host.local({ address: `10.207.9.${n}` }));
  program(cluster);
  const { resource } = printed(JSON.parse(Testing.synth(stack))) as {
    resource: Record<string, Record<string, Model>>;
  };
  const resolved = (text: string): string => {
    const next = text.replace(/(?<!\$)\$\{([^{}]*)\}/g, (_, reference: string) => {
      const [type = "", id = "", attribute = ""] = reference.split(".");
      const value = resource[type]?.[id]?.[attribute];
      return typeof value === "string" ? value : "computed";
    });
    return next === text ? text : resolved(next);
  };
  const configOf = ({ depends_on: _after, lifecycle: _rules, ...config }: Model): Model => ({
    ...(JSON.parse(JSON.stringify(config), (_, value: unknown) =>
      typeof value === "string" ? resolved(value) : value,
    ) as Model),
    cluster: key,
  });
  return new Map(
    ["covey_volume", "covey_job", "covey_service"].flatMap((type) =>
      Object.entries(resource[type] ?? {}).map(
        ([id, config]) => [id, { type, config: configOf(config) }] as const,
      ),
    ),
  );
}

async function deployed({ type, config }: Resource): Promise<Outcome> {
  const { planned, diagnostics } = await new Driver(type).plan(config);
  expect(diagnostics.filter(({ severity }) => severity === "error")).toEqual([]);
  const known = Object.entries(planned as Model).map(
    ([name, one]) => [name, typeof one === "symbol" ? null : one] as const,
  );
  const data = type === "covey_volume" && {
    uid: "uid",
    nodes: [(config["storage"] ?? "n1") as string],
  };
  const state = { ...Object.fromEntries(known), ...data };
  return { state, prior: { state }, error: "", warnings: [] };
}

/** The errors and warnings of the edit's plan. They must not depend on when Terraform plans the destroys. */
async function said(before: Program, after: Program): Promise<string> {
  const [old, made] = [resourcesOf(before), resourcesOf(after)];
  const states = new Map<string, Outcome>();
  for (const [id, one] of old) states.set(id, await deployed(one));
  const destroys = [...old].filter(([id]) => !made.has(id));
  const steps = [
    destroys.map(([id, { type }]) => [id, { type, config: null }] as const),
    [...made],
  ];
  const texts: string[] = [];
  for (const order of [steps, steps.toReversed()]) {
    const planner = watching(() => Promise.resolve(undefined));
    const lines: string[] = [];
    for (const [id, { type, config }] of order.flat())
      for (const one of (await planner.planOf(type, config, states.get(id))).diagnostics)
        lines.push(`${one.severity}: ${one.summary}: ${one.detail.replace(/\s+/g, " ")}`);
    const errors = lines.filter((line) => line.startsWith("error"));
    texts.push((errors.length > 0 ? errors : lines.sort()).join("\n"));
  }
  const summaries = texts.map((text) => text.match(/^\w+: [^:]*/gm));
  expect(summaries[1]).toEqual(summaries[0]);
  return texts[0] ?? "";
}

interface Names {
  readonly renamedFrom?: string;
  readonly createdAs?: string;
  readonly startEmpty?: boolean;
}
const size = Size.gibibytes(1);
const image = "own:1";
const own = { kind: "own", image, members: { default: 3, most: 3 }, dataAt: "/data" };

const systems: Record<string, (cluster: Cluster, name: string, props: Names) => unknown> = {
  PostgreSQL: (cluster, name, props) => cluster.addPostgres(name, props),
  MariaDB: (cluster, name, props) => cluster.addMariaDb(name, props),
  Valkey: (cluster, name, props) => cluster.addValkey(name, props),
  ZooKeeper: (cluster, name, props) => cluster.addZooKeeper(name, props),
  RabbitMQ: (cluster, name, props) => cluster.addRabbitMQ(name, props),
  Ceph: (cluster, name, props) => cluster.addCeph(name, props).addBucket("files"),
  HDFS: (cluster, name, props) =>
    cluster.addHdfs(name, { ...props, zookeeper: cluster.addZooKeeper("zk") }),
  Storm: (cluster, name, props) =>
    cluster.addStorm(name, { ...props, zookeeper: cluster.addZooKeeper("zk") }),
  YARN: (cluster, name, props) =>
    cluster.addYarn(name, { ...props, storage: cluster.addHdfs("data") }),
  Spark: (cluster, name, props) =>
    cluster.addSpark(name, { ...props, storage: cluster.addHdfs("data") }),
  own: (cluster, name, props) => new MemberSet(cluster, name, props, { ...own, volume: { size } }),
};

it("does not count the place of a renamed system as taken", async () => {
  fake.dryRun = { wanted: 3, placed: 0, nodes: {}, summary: "port 5432 is held", refusals: [] };
  const plan = (props: Names) =>
    said(
      (cluster) => cluster.addPostgres("one"),
      (cluster) => cluster.addPostgres("two", props),
    );
  expect(await plan({ startEmpty: true })).toContain("'two' does not fit");
  expect(await plan({ renamedFrom: "one" })).not.toContain("does not fit");
});

describe.each(Object.entries(systems))("a renamed %s", (kind, add) => {
  const named =
    (name: string, props: Names = {}): Program =>
    (cluster) =>
      add(cluster, name, props);
  const renamed = named("two", { renamedFrom: "one" });
  const keepsFirstName = ["RabbitMQ", "Storm", "YARN", "Spark"].includes(kind);

  it("may fail requests without renamedFrom too, and the plan says so once", async () => {
    const text = await said(named("one"), named("two", { startEmpty: true }));
    expect(text).not.toMatch(/^error/);
    expect(text.match(/^warning: .* may fail requests/gm)).toEqual([
      `warning: Replacing ${kind} 'one' with ${kind} 'two' may fail requests`,
    ]);
  });

  it("is refused without renamedFrom, once and with both ways out", async () => {
    const text = await said(named("one"), named("two"));
    expect(text.match(/^.*empty.*$/gm)).toEqual([
      expect.stringMatching(
        `^error: ${kind} 'two' would start empty: .*renamedFrom: "one".*startEmpty: true`,
      ),
    ]);
  });

  it("takes over each volume that a destroy would keep", async () => {
    const volumesOf = (program: Program): Model[] =>
      [...resourcesOf(program).values()]
        .filter(({ type, config }) => type === "covey_volume" && config["on_destroy"] !== "delete")
        .map(({ config }) => config);
    expect(volumesOf(renamed).map((one) => one["renamed_from"] ?? one["name"])).toEqual(
      volumesOf(named("one")).map((one) => one["name"]),
    );
    const text = await said(named("one"), renamed);
    expect(text).toContain(`Renaming ${kind} 'one' to 'two' may fail requests`);
    expect(text).not.toMatch(/^error|empty/m);
  });

  it("loses the prop, or is renamed again, unless its data would be lost to it", async () => {
    for (const [name, props] of [
      ["two", {}],
      ["three", { renamedFrom: "two" }],
    ] as const) {
      const text = await said(renamed, named(name, props));
      if (!keepsFirstName) expect(text).not.toMatch(/^error/);
      else expect(text).toMatch(/^error: .* would not find its data.*createdAs: "one",/);
    }
  });

  if (keepsFirstName)
    it("is the same with createdAs in place of renamedFrom", async () => {
      const runs = (program: Program): unknown[] =>
        [...resourcesOf(program).values()].map(({ config }) => [config["env"], config["files"]]);
      expect(runs(named("two", { createdAs: "one" }))).toEqual(runs(renamed));
      const again = named("three", { renamedFrom: "two", createdAs: "one" });
      expect(await said(renamed, again)).not.toMatch(/^error/);
    });
});

it("refuses a late renamedFrom for a system of several parts, and a wrong one", async () => {
  const parts =
    (name: string, props: Names = {}): Program =>
    (cluster) =>
      ["a", "b"].map(
        (part) =>
          new MemberSet(cluster, `${name}-${part}`, props, {
            ...own,
            volume: { size },
            partOf: name,
          }),
      );
  expect(await said(parts("two"), parts("two", { renamedFrom: "one" }))).toMatch(
    /^error: own 'two' cannot take over 'one' while it runs/,
  );
  expect(await said(parts("one"), parts("two", { renamedFrom: "once" }))).toContain(
    "error: own 'two' would not get the data of own 'one'",
  );
});

it("refuses to shrink a system while it is renamed, but lets it grow", async () => {
  const hdfs =
    (name: string, members: number, props: Names = {}): Program =>
    (cluster) =>
      cluster.addHdfs(name, { ...props, dataNodes: { members } });
  expect(await said(hdfs("one", 3), hdfs("two", 2, { renamedFrom: "one" }))).toMatch(
    /^error: HDFS 'two' cannot shrink while it is renamed: Service 'one-datanode' has 3 members/,
  );
  expect(await said(hdfs("one", 2), hdfs("two", 3, { renamedFrom: "one" }))).not.toMatch(/^error/);
});

it("refuses to start a newer default image on renamed data", async () => {
  const at =
    (name: string, props: Names & { image?: string }, images: object): Program =>
    (cluster) =>
      new MemberSet(cluster, name, props, { ...own, volume: { size }, ...images });
  const newer = { image: "own:2", formerImages: [image] };
  expect(await said(at("one", {}, {}), at("two", { renamedFrom: "one" }, newer))).toMatch(
    /^error: Own 'two' would start a newer image.*image: "own:1",/,
  );
  const pinned = at("two", { renamedFrom: "one", image }, newer);
  expect(await said(at("one", {}, {}), pinned)).not.toMatch(/^error/);
});

describe("the users of a renamed system", () => {
  const platform =
    (zk: string, data: string): Program =>
    (cluster) => {
      const zookeeper = cluster.addZooKeeper(zk, { startEmpty: true });
      const storage = cluster.addHdfs(data, { zookeeper, startEmpty: true });
      cluster.addYarn("batch", { storage });
      cluster.addSpark("sql", { storage, zookeeper });
      cluster.addStorm("flow", { zookeeper });
    };
  const warned = async (after: Program): Promise<string[]> =>
    (await said(platform("zk", "data"), after)).match(
      /(?<=^warning: ).*(?= gets an empty)|^error.*/gm,
    ) ?? [];

  it("are named if it starts empty", async () => {
    expect(await warned(platform("zk", "lake"))).toEqual(["Spark 'sql'", "YARN 'batch'"]);
    expect(await warned(platform("locks", "data"))).toEqual([
      "HDFS 'data'",
      "Spark 'sql'",
      "Storm 'flow'",
      "YARN 'batch'",
    ]);
  });

  it("are not if it keeps its data", async () => {
    const shop =
      (name: string, props: Names = {}): Program =>
      (cluster) =>
        cluster.addService("app", { image, env: cluster.addPostgres(name, props).clientEnv() });
    const warning = "Service 'app' gets an empty PostgreSQL";
    expect(await said(shop("one"), shop("two", { startEmpty: true }))).toContain(warning);
    expect(await said(shop("one"), shop("two", { renamedFrom: "one" }))).not.toContain("empty");
  });
});

it("refuses a database in the place of another, unless it shall start empty", async () => {
  const declaring =
    (names: readonly string[], props: Pick<Names, "startEmpty"> = {}): Program =>
    (cluster) => {
      const db = cluster.addPostgres("db");
      for (const name of names) db.addDatabase(name, props);
    };
  const before = declaring(["shop"]);
  expect(await said(before, declaring(["store"]))).toMatch(
    /^error: Database 'store' of 'db' would not have the data of 'shop'.*startEmpty: true/,
  );
  const harmless = [["shop", "store"], []].map((names) => declaring(names));
  for (const after of [declaring(["store"], { startEmpty: true }), ...harmless])
    expect(await said(before, after)).not.toMatch(/^error/);
});

it("keeps a renamed system's inherited backups within reach", async () => {
  const shared = { repository: "s3:host/bucket", password: "p" };
  const named =
    (name: string, props: object): Program =>
    (cluster) =>
      Object.assign(cluster, { backup: shared }).addVolume(name, { size, ...props });
  const renamed = named("two", { renamedFrom: "one" });
  const backup = { subfolder: "volume-one" };
  expect(await said(named("one", {}), renamed)).not.toMatch(/^error/);
  for (const [name, props] of [
    ["two", {}],
    ["three", { renamedFrom: "two" }],
  ] as const) {
    expect(await said(renamed, named(name, props))).toMatch(
      /^error: .* would leave its backups behind.*backup: \{ subfolder: "volume-one" \}/,
    );
    expect(await said(renamed, named(name, { ...props, backup }))).not.toMatch(/^error/);
  }
});

describe("a storage in use", () => {
  interface Site {
    readonly ceph?: string | undefined;
    readonly names?: Names;
    readonly isExternal?: boolean;
    readonly volume?: { readonly name: string; readonly renamedFrom?: string } | undefined;
    readonly hasApp?: boolean;
  }
  const external = { monitors: ["10.207.9.1"], user: "covey", key: `AQ${"A".repeat(36)}==` };
  const site =
    (edit: Site = {}): Program =>
    (cluster) => {
      const { ceph, names, isExternal, volume, hasApp } = {
        ceph: "store",
        volume: { name: "site" },
        hasApp: true,
        ...edit,
      };
      const storage =
        ceph &&
        (isExternal ? cluster.addExternalCeph(ceph, external) : cluster.addCeph(ceph, names));
      const data =
        volume && cluster.addVolume(volume.name, { size, ...volume, ...(storage && { storage }) });
      if (hasApp)
        cluster.addService("app", { image, ...(data && { volumes: [data.at("/data")] }) });
    };

  it.each<[string, Site, string]>([
    ["removed", { ceph: undefined }, "covey volumes move site"],
    ["renamed", { ceph: "pool" }, "Keep the storage and its name"],
    [
      "renamed with its data",
      { ceph: "pool", names: { renamedFrom: "store" } },
      "To rename the storage with its data",
    ],
    ["left without its daemons", { isExternal: true }, "still declares the volume"],
    [
      "removed under a renamed volume",
      { ceph: undefined, volume: { name: "www", renamedFrom: "site" }, hasApp: false },
      "Volume 'www' takes that data over",
    ],
    [
      "removed with its volume under a task",
      { ceph: undefined, volume: undefined },
      "Service 'app' mounts it",
    ],
  ])("cannot be %s", async (_, edit, wayOut) => {
    expect(await said(site(), site(edit))).toMatch(
      new RegExp(`^error: This plan would destroy the storage of volume 'site'.*${wayOut}`),
    );
  });

  it.each([undefined, "pool"])("goes together with its users (next: %s)", async (ceph) => {
    const after = site({ ceph, names: { startEmpty: true }, volume: undefined, hasApp: false });
    expect(await said(site(), after)).not.toMatch(/^error/);
  });

  it("is not a service that has the name of a volume's node", async () => {
    const notes: Program = (cluster) => cluster.addVolume("notes", { size });
    const both: Program = (cluster) => [notes(cluster), cluster.addService("n1", { image })];
    expect(await said(both, notes)).toBe("");
  });

  it("is a bucket, too, while backups go there", async () => {
    const saved = (cluster: Cluster, repository: string) =>
      cluster.addVolume("notes", { size, backup: { repository, password: "secret" } });
    const before: Program = (cluster) =>
      saved(cluster, cluster.addCeph("store").addBucket("backups").repository().repository);
    const same = "s3:http://store-s3.service.consul:7480/backups";
    expect(await said(before, (cluster) => saved(cluster, same))).toMatch(
      /^error: This plan would destroy Ceph 'store', which volume 'notes' uses/,
    );
    expect(await said(before, (cluster) => saved(cluster, "/backups"))).toContain(
      "Volume 'notes' loses its earlier backups",
    );
  });

  it("is a system, too, while a client has its name", async () => {
    const client: Program = (cluster) =>
      cluster.addService("app", { image, env: { DB: "db--primary.service.consul" } });
    const both: Program = (cluster) => [cluster.addPostgres("db"), client(cluster)];
    expect(await said(both, client)).toMatch(
      /^error: .* PostgreSQL 'db', which service 'app' uses/,
    );
  });
});
