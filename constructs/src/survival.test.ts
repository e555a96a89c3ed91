import { App, TerraformStack, Testing } from "cdktf";
import { Cluster, Host } from "./index";

type Resources = Record<string, Record<string, Record<string, unknown>> | undefined>;

function resourcesOf(survives?: number): Resources {
  const stack = new TerraformStack(new App(), "stack");
  const cluster = new Cluster(stack, "shop", {
    voters: 3,
    ...(survives !== undefined && { survives }),
  });
  cluster.addNodes("node", [Host.local(), Host.local(), Host.local()]);
  cluster.addLoadBalancer("front", { survives: false });
  cluster.addPostgres("db", { survives: false });
  cluster.scope("staging").addJob("report", { image: "report:1", survives: false });
  cluster.addVolume("files", { size: "1GiB", survives: false });
  return (JSON.parse(Testing.synth(stack)) as { resource: Resources }).resource;
}

function addressesOf(resources: Resources, ...kinds: string[]): string[] {
  return kinds.flatMap((kind) =>
    Object.keys(resources[`covey_${kind}`] ?? {}).map((id) => `covey_${kind}.${id}`),
  );
}

const settingOf = (all: Resources) => Object.values(all["covey_survival"] ?? {})[0];

it("adds no resource unless the cluster says survives", () => {
  expect(settingOf(resourcesOf())).toBeUndefined();
});

it("plans survives: 1 after all that it judges", () => {
  const all = resourcesOf(1);
  expect(settingOf(all)).toMatchObject({ servers: 1, nodes: ["node-1", "node-2", "node-3"] });
  expect((settingOf(all)?.["depends_on"] as string[]).sort()).toEqual(
    addressesOf(all, "job", "load_balancer", "node", "service", "volume").sort(),
  );
});

it("stores survives: 0 without waiting for the services, whose warnings it ends", () => {
  const all = resourcesOf(0);
  expect(settingOf(all)?.["depends_on"]).toEqual(addressesOf(all, "node"));
});

it("excuses each kind of thing", () => {
  const all = resourcesOf();
  const excused = ["job", "load_balancer", "service", "volume"].flatMap((kind) =>
    Object.values(all[`covey_${kind}`] ?? {}).flatMap((one) =>
      one["survives"] === false ? `${kind} ${String(one["name"])}` : [],
    ),
  );
  expect(excused).toEqual([
    "job staging-report",
    "load_balancer front",
    "service db",
    "volume files",
  ]);
});

it("refuses another number", () => {
  expect(() => resourcesOf(2)).toThrow("survives is 2, must be 0 or 1");
});
