import { App, TerraformStack, Testing } from "cdktf";
import { type Resource, synthesized } from "../test/synthesized";
import {
  type BasicGround,
  Cluster,
  defaultPort,
  ExistingCluster,
  type ExistingClusterProps,
  Host,
  Image,
  Load,
  MemberSet,
  Size,
  textVariable,
} from "./index";

const app = { image: "app:1", port: 8000 };
const size = Size.gibibytes(1);

/** The resources by their addresses, after the validations. */
function resourcesOf(stack: TerraformStack): Record<string, Resource> {
  const { resource } = JSON.parse(Testing.synth(stack, true)) as {
    resource: Record<string, Record<string, Resource>>;
  };
  return Object.fromEntries(
    Object.entries(resource).flatMap(([type, all]) =>
      Object.entries(all).map(([id, one]) => [`${type}.${id}`, one]),
    ),
  );
}

function inCluster(declare: (cluster: Cluster) => void): Record<string, Resource> {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "acme", { voters: 1, firewall: true });
  for (const number of [1, 2, 3]) cluster.addNode(`n${number}`, Host.ssh(`root@10.0.0.${number}`));
  declare(cluster);
  return resourcesOf(stack);
}

function inExisting(declare: (cluster: ExistingCluster) => void, props: ExistingClusterProps = {}) {
  const stack = new TerraformStack(new App(), "preview");
  declare(new ExistingCluster(stack, "acme", props));
  return resourcesOf(stack);
}

const ofType = (all: Record<string, Resource>, type: string): Resource[] =>
  Object.entries(all).flatMap(([address, one]) =>
    address.startsWith(`covey_${type}.`) ? one : [],
  );
const portsOf = (all: Record<string, Resource>): number[] =>
  ofType(all, "service").flatMap((one) => (one["shared_ports"] as number[] | undefined) ?? []);

describe("names", () => {
  it("prefixes services, jobs, volumes and every part of a system, and tells the cluster the scope", () => {
    const all = inCluster((cluster) => {
      const stage = cluster.scope("staging");
      stage.addService("web", app);
      stage.addJob("migrate", app);
      stage.addVolume("files", { size });
      stage.addPostgres("db").addDatabase("shop");
      cluster.addService("staging-tools", app);
    });
    const scopes = (type: string) => ofType(all, type).map((one) => [one.name, one["scope"]]);
    expect(scopes("service").sort()).toEqual([
      ["staging-db", "staging"],
      ["staging-db-database-shop", "staging"],
      ["staging-tools", undefined],
      ["staging-web", "staging"],
    ]);
    expect(scopes("job")).toEqual([["staging-migrate", "staging"]]);
    expect(scopes("volume").sort()).toEqual([
      ["staging-db", "staging"],
      ["staging-files", "staging"],
    ]);
  });

  it.each([
    ["PR/12", "pr-12"],
    ["feature/Login_form--v2.", "feature-login-form-v2"],
    [" staging\n", "staging"],
  ])("takes %j for %s, and gives the same scope for both", (typed, name) => {
    synthesized((cluster) => {
      expect(cluster.scope(typed).name).toBe(name);
      expect(cluster.scope(name)).toBe(cluster.scope(typed));
    });
  });

  it.each([
    ["12", "put a word first, as in 'pr-12'"],
    ["", "if it comes from a variable of the environment, set that"],
    [undefined as unknown as string, "if it comes from a variable of the environment, set that"],
    ["pr-${var.branch}", 'as in `pr-${textVariable(stack, "branch")}`'],
    ["a".repeat(41), "has 41 characters, but 40 is the most"],
  ])("refuses the name %j", (name, message) => {
    expect(() => synthesized((cluster) => cluster.scope(name))).toThrow(message);
  });

  it("says by how much a name is too long, also for a part of a system", () => {
    const named = (length: number) => () =>
      synthesized((cluster) => cluster.scope("a".repeat(40)).addRabbitMQ("q".repeat(length)));
    expect(named(13)).toThrow(/-coordinator' has 66 characters.*the name in it by 3$/);
    expect(named(10)).not.toThrow();
  });

  it("names both origins of two names that become the same", () => {
    const withOther = (add: (cluster: Cluster) => unknown) => () =>
      synthesized((cluster) => [cluster.scope("a").addService("b-c", app), add(cluster)]);
    expect(withOther((cluster) => cluster.scope("a-b").addService("c", app))).toThrow(
      "service 'a-b-c': 'b-c' in scope 'a' and 'c' in scope 'a-b' both get this name; rename one",
    );
    expect(withOther((cluster) => cluster.addService("a-b-c", app))).toThrow(
      "'b-c' in scope 'a' and 'a-b-c' outside the scopes both get",
    );
  });

  it("gives the things of a late scope addresses that do not depend on their order", () => {
    const addresses = (names: readonly string[]) =>
      Object.entries(
        inExisting((cluster) => {
          const preview = cluster.scope(textVariable(cluster, "branch"));
          for (const name of names) preview.addService(name, { ...app, env: { OWN: name } });
        }),
      ).map(([address, one]) => [address, one.env["OWN"]]);
    expect(addresses(["web", "api"]).sort()).toEqual(addresses(["api", "web"]).sort());
  });
});

it("changes only the attribute `scope` of things that move into it with their names and ports", () => {
  const declare = (
    place: Pick<Cluster, "addService" | "addVolume" | "addPostgres">,
    prefix = "",
  ) => {
    const volumes = [place.addVolume(`${prefix}files`, { size }).at("/files")];
    const db = place.addPostgres(`${prefix}db`, { port: 5432 }).addDatabase("shop");
    const image = Image.build("./app");
    place.addService(`${prefix}web`, { image, memory: size, volumes, secretEnv: { URL: db.url } });
  };
  const before = inCluster((cluster) => declare(cluster, "staging-"));
  const after = inCluster((cluster) => declare(cluster.scope("staging")));
  const withoutScope = Object.entries(after).map(([at, one]) => [at, { ...one, scope: undefined }]);
  expect(Object.fromEntries(withoutScope)).toEqual(before);
});

describe("a name in the props", () => {
  it("means the scope's own thing, or with a slash a whole name", () => {
    const find = synthesized((cluster) => {
      const stage = cluster.scope("staging");
      const shared = cluster.addService("shared", app);
      stage.addJob("report", { ...app, after: ["migrate", "/nightly"] });
      stage.addService("web", {
        ...app,
        links: { api: "api", db: "db--primary", mail: "/mail", shared, same: shared.link },
        volumes: [{ volume: "files", target: "/files" }],
        beforeUpdate: "migrate",
        near: "/big",
        scale: { min: 1, max: 2, on: Load.from("api", "/load") },
      });
      stage.addService("worker", { ...app, scale: { min: 1, max: 2, on: Load.from(shared, "/") } });
    });
    const reference: unknown = expect.stringMatching(/^\$\{covey_service.*service-shared.*name\}$/);
    expect(find("service", "staging-web")).toMatchObject({
      links: {
        api: "staging-api",
        db: "staging-db--primary",
        mail: "mail",
        shared: reference,
        same: reference,
      },
      volumes: [{ volume: "staging-files" }],
      before_update: "staging-migrate",
      near: "big",
      scale: { on: { service: "staging-api" } },
    });
    expect(find("service", "staging-worker")).toMatchObject({
      scale: { on: { service: "shared" } },
    });
    expect(find("job", "staging-report")["after"]).toEqual(["staging-migrate", "nightly"]);
  });

  it("is refused if only a service outside the scope has it, and the slash then works", () => {
    const linkedTo =
      (mail: string, own = "other") =>
      () =>
        inCluster((cluster) => {
          cluster.scope("staging").addService("web", { ...app, links: { mail } });
          cluster.scope("staging").addService(own, app);
          cluster.addService("mail", app);
        });
    expect(linkedTo("mail")).toThrow(
      `service 'web' in scope 'staging': links names 'mail', which there means 'staging-mail', but the program has only the service 'mail'; write "/mail" for that one`,
    );
    expect(linkedTo("/mail")).not.toThrow();
    expect(linkedTo("mail", "mail")).not.toThrow();
  });
});

describe("systems", () => {
  const addAll = (place: ReturnType<Cluster["scope"]>) => {
    place.addPostgres("db");
    place.addPostgres("analytics");
    place.addRabbitMQ("mq");
    place.addValkey("queue");
    const zookeeper = place.addZooKeeper("zk");
    place.addSpark("spark", { zookeeper, storage: place.addHdfs("files", { zookeeper }) });
    place.addStorm("storm", { zookeeper });
  };
  const inOrder = (...scopes: string[]) =>
    inCluster((cluster) => scopes.forEach((name) => addAll(cluster.scope(name))));

  it("get different ports in two scopes, whatever the order of the code", () => {
    const all = inOrder("prod", "staging");
    const ports = portsOf(all);
    expect(ports).toHaveLength(2 * 20);
    expect(new Set(ports).size).toBe(ports.length);
    expect(ports.filter((port) => port < 10_000 || port >= 30_000)).toEqual([]);
    expect(inOrder("staging", "prod")).toEqual(all);
  });

  it("keep the ports that this release has given them", () => {
    expect(defaultPort({ scopeName: "staging" }, "staging-db", 5432)).toBe(24_350);
    expect(defaultPort({}, "staging-db", 5432)).toBe(5432);
  });

  it("get the same port in another stack, and passwords from its seed", () => {
    const seed = "0123456789abcdef";
    const add = (cluster: Cluster | ExistingCluster) => cluster.scope("pr-1").addPostgres("db");
    const all = inExisting(add, { seed });
    expect(portsOf(all)).toEqual(portsOf(inCluster(add)));
    expect(ofType(all, "service")[0]?.secrets["password"]).toContain(`postgres/pr-1-db:${seed}`);
    expect(() => inExisting(add)).toThrow('as in { seed: secretVariable(stack, "seed") }');
    expect(() => inExisting(add, { seed: "short" })).toThrow("at least 16 characters");
  });

  it("take a late scope without a warning of the engine", () => {
    const warn = jest.spyOn(console, "warn");
    const all = inCluster((cluster) => {
      const preview = cluster.scope(`pr-${textVariable(cluster, "branch")}`);
      const [db, queue] = [preview.addPostgres("db"), preview.addValkey("queue")];
      const uses = { A: db.addDatabase("shop"), B: queue, C: preview.addRabbitMQ("mq") };
      preview.addService("web", { ...app, uses, env: preview.addZooKeeper("zk").clientEnv() });
    });
    expect(portsOf(all)).toEqual(Array(8).fill(expect.stringContaining("var.branch")));
    expect(warn).not.toHaveBeenCalled();
  });

  it("have other passwords in each scope", () => {
    const find = synthesized((cluster) => {
      for (const stage of [cluster.scope("prod"), cluster.scope("staging")]) {
        const secrets = { db: stage.addPostgres("db").password, key: stage.secretFor("session") };
        stage.addService("web", { ...app, secrets });
      }
    });
    const all = ["prod-web", "staging-web"].map((name) => find("service", name).secrets);
    expect(new Set(all.flatMap((secrets) => Object.values(secrets))).size).toBe(4);
  });

  class Store extends MemberSet {
    constructor(cluster: BasicGround, name: string) {
      const sharedPorts = [defaultPort(cluster, name, 6379)];
      const members = { default: 1, most: 1 };
      const definition = { kind: "store", image: "store:1", dataAt: "/data", volume: { size } };
      super(cluster, name, {}, { ...definition, members, sharedPorts, env: { NAME: name } });
    }
  }

  it("of a user's own get their whole name and a port by addSystem, which an error advises", () => {
    expect(() => synthesized((cluster) => new Store(cluster.scope("staging"), "kv"))).toThrow(
      'write scope.addSystem(CLASS, "kv", props)',
    );
    const find = synthesized((cluster) => cluster.scope("staging").addSystem(Store, "kv", {}));
    expect(find("service", "staging-kv")).toMatchObject({
      scope: "staging",
      env: { NAME: "staging-kv" },
      shared_ports: [defaultPort({ scopeName: "staging" }, "staging-kv", 6379)],
    });
  });
});

describe("images", () => {
  const built = (options = {}) => ({ image: Image.build("./app", options), memory: size });
  const names = (all: Record<string, Resource>) => ofType(all, "image").map(({ name }) => name);
  const inBoth = (options?: object) => (cluster: Cluster | ExistingCluster) => {
    for (const name of ["a", "b"]) cluster.scope(name).addService("web", built(options));
  };

  it("builds a folder once for all scopes of the cluster's program", () => {
    expect(names(inCluster(inBoth()))).toEqual(["app"]);
  });

  it("gives each scope of another stack an image of its own, unless the image has a name", () => {
    expect(names(inExisting(inBoth()))).toEqual(["a-app", "b-app"]);
    expect(names(inExisting(inBoth({ name: "shop" })))).toEqual(["shop"]);
  });

  it("refuses two folders with the same name, and a name for one of them helps", () => {
    const withSecond = (options: object) => () =>
      inCluster((cluster) => {
        cluster.scope("a").addService("web", built());
        cluster.scope("b").addService("web", { ...built(), image: Image.build("b/app", options) });
      });
    expect(withSecond({})).toThrow('as in Image.build("b/app", { name: "other" })');
    expect(names(withSecond({ name: "other" })())).toEqual(["app", "other"]);
  });
});
