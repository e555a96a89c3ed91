/** The cases that the simulated clusters lack. `agent/test/simulation/what-if*` has the others. */
import { serviceSpec, taskSpec } from "../../../test/samples/specs";
import type { StandbyView } from "../../contract/index";
import type { Effect } from "../../contract/what-if";
import { readStored } from "../../model/definition/read";
import type { ServiceSpec } from "../../model/service";
import { portion } from "../../model/sharing/portion";
import { taskLabels } from "../../model/task/task-labels";
import { recordFields } from "../../model/volume/record";
import { atOnce } from "../../ports/slices";
import { noFacts } from "../kit/node-facts";
import { type Instance, launched } from "../services/state/instance";
import { whatIfFramework } from "./commands";
import { predict } from "./predict";
import { judgePromise } from "./promise";
import type { Snapshot } from "./snapshot";

const nodes = ["n1", "n2", "n3"];
type Placed = readonly [ServiceSpec, ...nodes: string[]];

function running({ name, cpus, memMiB }: ServiceSpec, node: string): Instance {
  const labels = { [taskLabels.service]: name };
  const spec = taskSpec(`${name}.${node}`, { labels, cpus, memMiB });
  return { ...launched(spec, node, 0), state: "TASK_RUNNING" };
}

function snapshotOf(placed: readonly Placed[], more: Partial<Snapshot> = {}): Snapshot {
  const portions = [portion({ cpus: 4, memMiB: 1000 })];
  return {
    ...{ atMs: 1_000_000, nodes, away: [], master: "n1", voters: nodes, jobs: [] },
    services: Object.fromEntries(placed.map(([spec]) => [spec.name, spec])),
    tasks: placed.flatMap(([spec, ...on]) => on.map((node) => running(spec, node))),
    supply: {
      nodes: nodes.map((node) => ({ node, attributes: {}, portions, reservedFor: [] })),
      ...{ refusals: [], underLimits: {}, besideGuarantees: {} },
    },
    facts: noFacts,
    ...{ volumes: new Map(), standbys: new Map(), backupsMs: new Map() },
    ...{ imageHolders: new Map(), addresses: new Map() },
    ...more,
  };
}

function effectOf(snapshot: Snapshot, name: string, dead = ["n2"]): Effect | undefined {
  return atOnce(predict(snapshot, dead)).scenarios[0]?.effects.find((one) => one.name === name);
}

describe("a domain", () => {
  const domain = "shop.example.org";
  const web: Placed = [serviceSpec("web", { domains: [domain] }), "n1"];
  const door = { servesDomains: { https: false } } as Partial<ServiceSpec>;
  const dns = { provider: "cloudflare", zone: "example.org", ttlSeconds: 60 } as ServiceSpec["dns"];
  const single = (more = {}): Placed => [serviceSpec("front", { ...door, ...more }), "n2"];
  const everywhere = (more = {}): Placed => [
    serviceSpec("front", { ...door, everywhere: true, ...more }),
    ...nodes,
  ];
  const effect = (front: Placed, ...owners: (string | undefined)[]) => {
    const found = owners.map((node, at) => ({ address: `203.0.113.${at}`, node, isLiving: true }));
    return effectOf(snapshotOf([web, front], { addresses: new Map([[domain, found]]) }), domain);
  };

  it("is down with its only load balancer, until that runs everywhere or keeps DNS", () => {
    expect(effect(single(), "n2")).toMatchObject({ outcome: "down", breaksPromise: true });
    expect(effect(single(), "n2")?.mend).toContain("'everywhere: true' on load balancer 'front'");
    expect(effect(everywhere(), ...nodes)).toMatchObject({ outcome: "pauses" });
    expect(effect(single({ dns }), "n2")).toMatchObject({ outcome: "pauses" });
  });

  it("names the address that stays in DNS, until the load balancer has dns", () => {
    expect(effect(everywhere(), ...nodes)).toMatchObject({
      reason: expect.stringContaining("203.0.113.1 stays in DNS") as string,
      mend: "set 'dns' on load balancer 'front'",
    });
    expect(effect(everywhere(), ...nodes)?.breaksPromise).toBeUndefined();
    expect(effect(everywhere(), "n2")).toMatchObject({ outcome: "down", breaksPromise: true });
    const mended = effect(everywhere({ dns }), "n2");
    expect([mended?.outcome, mended?.mend]).toEqual(["pauses", undefined]);
  });

  it("stays up if DNS does not lead to the node, and is unknown behind a proxy", () => {
    expect(effect(everywhere(), "n1", "n3")).toBeUndefined();
    expect(effect(everywhere(), undefined)?.outcome).toBe("unknown");
    expect(effect(everywhere())?.outcome).toBe("unknown");
  });

  it("gets the outage of its service, but its load balancer does not", () => {
    const settings = { COVEY_LOAD_BALANCER: "{}", CONFIG: "web.service.consul" };
    const snapshot = snapshotOf([web, everywhere({ env: settings })]);
    const outcomes = [domain, "front"].map((name) => effectOf(snapshot, name, ["n1"])?.outcome);
    expect(outcomes).toEqual(["unknown", "stays-up"]);
    const elsewhere = snapshotOf([web, [serviceSpec("front", door), "n3"]]);
    expect(effectOf(elsewhere, domain, ["n1"])).toMatchObject({
      outcome: "pauses",
      cause: { kind: "service", name: "web" },
    });
  });
});

it("passes an outage on along links and through a cycle", () => {
  const linked = (name: string, ...to: string[]): Placed => [
    serviceSpec(name, { links: Object.fromEntries(to.map((one) => [one, one])) }),
    "n1",
  ];
  const db: Placed = [serviceSpec("db", { exclusive: true }), "n2"];
  const snapshot = snapshotOf([db, linked("api", "db--primary", "web"), linked("web", "api")]);
  expect(effectOf(snapshot, "web")).toMatchObject({
    outcome: "down",
    reason: "it needs service 'api', which is down",
    cause: { kind: "service", name: "db" },
    recovery: "covey forget n2",
  });
});

it("starts nothing without a majority, and takes down what needs Consul", () => {
  const snapshot = snapshotOf([
    [serviceSpec("alone"), "n2"],
    [serviceSpec("spread", { instances: 3 }), ...nodes],
    [serviceSpec("elects", { consulToken: true }), "n1"],
    [serviceSpec("plain"), "n1"],
  ]);
  const names = ["master", "alone", "spread", "elects", "plain"];
  const outcomes = names.map((name) => effectOf(snapshot, name, ["n2", "n3"])?.outcome);
  expect(outcomes).toEqual(["down", "down", "unknown", "down", undefined]);
});

it("does not know what an outside framework does", () => {
  const tasks = [launched(taskSpec("executor", { framework: "spark" }), "n2", 0)];
  expect(effectOf(snapshotOf([], { tasks }), "spark")).toMatchObject({
    kind: "framework",
    outcome: "unknown",
  });
});

it("does not say that a service stays up which has no ready instance", () => {
  const snapshot = snapshotOf([[serviceSpec("web"), "n1"]]);
  const tasks = snapshot.tasks.map((one): Instance => ({ ...one, state: "TASK_STAGING" }));
  expect(effectOf({ ...snapshot, tasks }, "web")?.outcome).toBe("unknown");
});

it("finds no place for an image whose only copy dies, until another node has one", () => {
  const effect = (...holders: string[]) =>
    effectOf(
      snapshotOf([[serviceSpec("web"), "n2"]], { imageHolders: new Map([["web:1", holders]]) }),
      "web",
    );
  expect(effect("n2")).toMatchObject({
    outcome: "does-not-fit",
    mend: expect.stringContaining("deploy again") as string,
  });
  expect(effect("n2", "n3")?.outcome).toBe("pauses");
});

describe("a quota", () => {
  const snapshot = snapshotOf([[serviceSpec("web", { memMiB: 100 }), "n2"]]);
  const outcome = (more: Partial<Snapshot["supply"]>) =>
    effectOf({ ...snapshot, supply: { ...snapshot.supply, ...more } }, "web");

  it("gets back what the dead instances had", () => {
    expect(outcome({ underLimits: { memMiB: 0 } })?.outcome).toBe("pauses");
  });

  it("that was lowered leaves no room, until it is raised by what the line says", () => {
    expect(outcome({ underLimits: { memMiB: -100 } })?.mend).toBe(
      "raise the 'limit' of role 'services' by 0.1 cpus and 100 MiB of memory",
    );
    expect(outcome({ underLimits: { memMiB: -100 + 100 } })?.outcome).toBe("pauses");
  });

  it("of another role takes the room that is left without the node", () => {
    expect(outcome({ besideGuarantees: { memMiB: 1050 } })?.outcome).toBe("does-not-fit");
    expect(outcome({ besideGuarantees: { memMiB: 1100 } })?.outcome).toBe("pauses");
  });
});

it("does not take a storage down with the disks of one of its nodes", () => {
  const volume = (name: string, copy: object, more = {}) => {
    const states = [{ epoch: 1, copy: { id: name, sizeMiB: 64, ...copy } }];
    return [
      name,
      readStored(recordFields, { name, uid: name, sizeMiB: 64, states, ...more }),
    ] as const;
  };
  const containerLabels = { "storage.needs": "disks" };
  const snapshot = snapshotOf(
    [
      [serviceSpec("disks", { volumes: [{ volume: "osd", target: "/osd" }] }), "n2"],
      [serviceSpec("store", { everywhere: true, containerLabels }), ...nodes],
    ],
    {
      volumes: new Map([
        volume("osd", { node: "n2" }, { essential: false }),
        volume("site", { node: "n1", storage: "store" }),
      ]),
      voters: ["n1"],
    },
  );
  expect(effectOf(snapshot, "site")).toMatchObject({ outcome: "pauses", cause: { name: "disks" } });
  expect(effectOf(snapshot, "site", ["n2", "n3"])?.outcome).toBe("unknown");
});

describe("a standby copy", () => {
  const states = [{ epoch: 1, copy: { id: "a", node: "n2", sizeMiB: 64 } }];
  const data = readStored(recordFields, { name: "data", uid: "u", sizeMiB: 64, states });
  const effect = (more: Partial<StandbyView>, dead?: string[]) => {
    const standby = { copy: { id: "b", node: "n3", atMs: 400_000 }, everyMs: 30_000, ...more };
    const known = { volumes: new Map([["data", data]]), standbys: new Map([["data", standby]]) };
    return effectOf(snapshotOf([], { ...known, voters: ["n1"] }), "data", dead);
  };

  it("says why it is updated less often, and loses two intervals", () => {
    expect(effect({ everyMs: 400_000, slowed: "its tasks pause for 2 s" })).toMatchObject({
      reason: expect.stringContaining("updated less often (its tasks pause for 2 s)") as string,
      loss: { kind: "since-standby", ageMs: 800_000 },
    });
  });

  it("breaks the promise if it is old", () => {
    expect(effect({ isOld: true })).toMatchObject({
      loss: { ageMs: 600_000 },
      breaksPromise: true,
    });
  });

  it("is no help if its node dies too", () => {
    expect(effect({}, ["n2", "n3"])).toMatchObject({ loss: { kind: "everything" } });
  });

  it.each([
    [{}, ["db"]],
    [{ essential: false }, []],
    [{ essential: false, standby: true }, ["db"]],
  ])("that is still to come for a volume with %j needs room for %j", (more, needy) => {
    const db = serviceSpec("db", { memMiB: 2000, volumes: [{ volume: "data", target: "/d" }] });
    const volumes = new Map([["data", { ...data, ...more, sizeMiB: 0 }]]);
    const { breaches } = atOnce(judgePromise(snapshotOf([[db, "n2"]], { volumes })));
    expect(breaches.map(({ name, outcome }) => [name, outcome])).toEqual(
      needy.map((name) => [name, "does-not-fit"]),
    );
  });
});

it("shows a principal neither another's thing nor the advice that names it", () => {
  const pinned = [{ attribute: "node", operator: "CLUSTER", value: "n2" } as const];
  const snapshot = snapshotOf([
    [serviceSpec("prod-db", { constraints: pinned }), "n2"],
    [serviceSpec("shared", { links: { db: "prod-db" } }), "n1"],
    [serviceSpec("pr-web", { links: { api: "shared" } }), "n1"],
  ]);
  const whole = atOnce(predict(snapshot, ["n2"]));
  const seen = whatIfFramework.rules.whatIf.only?.(whole, (name) => name === "pr-web");
  expect(seen?.scenarios[0]?.effects.map(({ name, outcome }) => `${name} ${outcome}`)).toEqual([
    "master pauses",
    "pr-web down",
  ]);
  expect(JSON.stringify(seen)).not.toContain("prod-");
});

describe("the master", () => {
  it.each([
    ["unavailable", { away: ["n3"] }],
    ["forgotten", { nodes: ["n1", "n2"] }],
  ])("is down after one death if another voter is %s", (_, more) => {
    expect(effectOf(snapshotOf([]), "master")?.outcome).toBe("pauses");
    expect(effectOf(snapshotOf([], more), "master")?.outcome).toBe("down");
  });

  it("asks for a forgotten voter, and not for more voters", () => {
    const { mend } = effectOf(snapshotOf([], { nodes: ["n1", "n2"] }), "master") ?? {};
    expect(mend).toContain("start the forgotten voter n3 again");
  });
});

it("names the node to forget for a service that has no instance at present", () => {
  const copy = { id: "a", node: "n2", sizeMiB: 1, snapshots: [] };
  const states = [{ epoch: 1, copy }];
  const volume = readStored(recordFields, { name: "data", uid: "u", sizeMiB: 1, states });
  const snapshot = snapshotOf(
    [[serviceSpec("db", { volumes: [{ volume: "data", target: "/d" }] })]],
    {
      volumes: new Map([["data", volume]]),
      standbys: new Map([["data", { everyMs: 1, copy: { id: "b", node: "n3", atMs: 1_000_000 } }]]),
    },
  );
  expect(effectOf(snapshot, "db")).toMatchObject({ outcome: "down", recovery: "covey forget n2" });
});
