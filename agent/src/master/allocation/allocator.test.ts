import { Allocator } from "./allocator";
import type { Grant } from "./allocator";
import { portion } from "../../model/sharing/portion";
import type { Portion, Reservation } from "../../model/sharing/portion";
import { setsByName } from "../../model/sharing/item-set";
import { singlePort } from "../../model/sharing/resources";
import { frameworkTerms, nodeTerms } from "./testing/terms";

const whole = portion({ cpus: 4, memMiB: 4000 });
const told = (grants: readonly Grant[]): string[] =>
  grants.map(({ node, framework, role }) => `${node} to ${framework} in ${role}`);
const dynamic = (role: string): Reservation => ({ kind: "dynamic", role });

function cluster(nodes: number, frameworks: Readonly<Record<string, string[]>>): Allocator {
  const allocator = new Allocator();
  for (let n = 1; n <= nodes; n++) allocator.addNode(`n${n}`, nodeTerms([whole]));
  for (const [name, roles] of Object.entries(frameworks))
    allocator.addFramework(name, frameworkTerms({ roles }));
  return allocator;
}

describe("the allocator", () => {
  it("reproduces table 1 of the DRF paper", () => {
    // Ghodsi 2011, section 4.1: the cluster has <9 CPU, 18 GB>, tasks of user A need <1, 4>, those
    // of user B <3, 1>.
    const demand = { A: portion({ cpus: 1, memMiB: 4 }), B: portion({ cpus: 3, memMiB: 1 }) };
    const allocator = new Allocator();
    allocator.addNode("n1", nodeTerms([portion({ cpus: 9, memMiB: 18 })]));
    // The chosen user takes one task's worth and leaves the rest for the next choice. The paper
    // begins with B.
    for (const user of ["A", "B"] as const)
      allocator.addFramework(user, frameworkTerms({ roles: [user] }));
    const steps: string[] = [];
    const choose = (user: "A" | "B"): void => {
      allocator.hold({ framework: user, role: user, node: "n1" }, [demand[user]]);
      const shares = (["A", "B"] as const).map((one) => allocator.dominantShare(one)?.toFixed(3));
      steps.push(`${user}: ${shares.join(" ")}`);
    };
    choose("B");
    while (steps.length < 5) {
      const [grant] = allocator.allocate(0).grants;
      const user = grant?.framework === "A" ? "A" : "B";
      allocator.giveBack({ framework: user, role: user, node: "n1" }, grant?.portions ?? []);
      choose(user);
    }
    expect(steps).toEqual([
      "B: 0.000 0.333",
      "A: 0.222 0.333",
      "A: 0.444 0.333",
      "B: 0.444 0.667",
      "A: 0.667 0.667",
    ]);
  });

  it("gives each node as a whole, by weighted share of the role, then by share within the role", () => {
    const allocator = cluster(6, { a: ["eng"], b: ["eng"], c: ["ops"] });
    allocator.setWeight("eng", 2);
    // eng has twice the weight. At n4 both have a weighted share of 1/6, and ops has received fewer
    // grants.
    expect(told(allocator.allocate(0).grants)).toEqual([
      "n1 to a in eng",
      "n2 to c in ops",
      "n3 to b in eng",
      "n4 to c in ops",
      "n5 to a in eng",
      "n6 to b in eng",
    ]);
  });

  it("shares by the tree: roles below a role share its part", () => {
    const allocator = cluster(4, { a: ["eng/x"], b: ["eng/y"], c: ["ops"] });
    expect(told(allocator.allocate(0).grants)).toEqual([
      "n1 to a in eng/x",
      "n2 to c in ops",
      "n3 to b in eng/y",
      "n4 to c in ops",
    ]);
  });

  it("offers again only when there is more, when the filter ends, or after a revive", () => {
    const allocator = cluster(1, { a: ["r"] });
    const holder = { framework: "a", role: "r", node: "n1" };
    const decline = (): void => {
      const [grant] = allocator.allocate(0).grants;
      allocator.giveBack(holder, grant?.portions ?? [], { untilMs: 5000 });
      expect(allocator.allocate(4999).grants).toEqual([]);
    };
    decline();
    expect(allocator.nextMs()).toBe(5000);
    expect(allocator.explain(holder, 1000)?.message).toContain("asked again in 4 s");
    expect(allocator.allocate(5000).grants).toHaveLength(1);
    allocator.giveBack(holder, [whole]);
    decline();
    allocator.revive("a", "r");
    expect(allocator.allocate(0).grants).toHaveLength(1);
    allocator.giveBack(holder, [whole]);
    decline();
    allocator.updateNode("n1", nodeTerms([portion({ cpus: 5, memMiB: 4000 })]));
    expect(allocator.allocate(0).grants).toHaveLength(1);
  });

  it("offers the most used nodes first", () => {
    const allocator = cluster(3, { a: ["r"] });
    allocator.hold({ framework: "a", role: "r", node: "n3" }, [portion({ cpus: 1, memMiB: 1 })]);
    expect(allocator.allocate(0).grants.map(({ node }) => node)).toEqual(["n3", "n1", "n2"]);
  });

  it("keeps machines with gpus, and those of other regions, for frameworks that ask for them", () => {
    const allocator = new Allocator({ region: "here" });
    const far = { domain: { region: "far", zone: "z" } };
    allocator.addNode("gpu", nodeTerms([portion({ cpus: 4, memMiB: 4000, gpus: 1 })]));
    allocator.addNode("far", nodeTerms([whole], far));
    allocator.addFramework("a", frameworkTerms({ roles: ["r"] }));
    expect(allocator.allocate(0).grants).toEqual([]);
    const why = (node: string) => allocator.explain({ framework: "a", role: "r", node }, 0)?.rule;
    expect([why("gpu"), why("far")]).toEqual(["gpus", "region"]);
    allocator.updateFramework("a", frameworkTerms({ roles: ["r"], gpus: true, regionAware: true }));
    expect(allocator.allocate(0).grants).toHaveLength(2);
  });

  it("applies offer constraints: one group must hold completely", () => {
    const allocator = new Allocator();
    allocator.addNode("ssd", nodeTerms([whole], { attributes: { disk: "ssd" } }));
    allocator.addNode("old", nodeTerms([whole], { attributes: { disk: "hdd", old: "yes" } }));
    allocator.addFramework("a", frameworkTerms({ roles: ["r"] }));
    const attribute = (name: string) => ({ kind: "attribute", name }) as const;
    allocator.setConstraints("a", "r", [
      [{ selector: attribute("disk"), predicate: { kind: "text-equals", value: "ssd" } }],
      [
        { selector: { kind: "hostname" }, predicate: { kind: "exists" } },
        { selector: attribute("old"), predicate: { kind: "not-exists" } },
      ],
    ]);
    expect(told(allocator.allocate(0).grants)).toEqual(["ssd to a in r"]);
    expect(allocator.explain({ framework: "a", role: "r", node: "old" }, 0)?.rule).toBe(
      "constraint",
    );
  });
});

describe("ports and sets", () => {
  it("go whole to the first framework, and are joined when they return in pieces", () => {
    const allocator = new Allocator();
    const ports = [{ begin: 31_000, end: 31_009 }];
    const all = { ...whole, ports, sets: setsByName({ disks: ["d1", "d2"] }) };
    allocator.addNode("n1", nodeTerms([all]));
    allocator.addFramework("a", frameworkTerms({ roles: ["r"] }));
    const holder = { framework: "a", role: "r", node: "n1" };
    expect(allocator.allocate(0).grants[0]?.portions).toEqual([all]);
    const used = { cpus: 1, memMiB: 1000, ports: [{ begin: 31_003, end: 31_003 }] };
    const disk = setsByName({ disks: ["d2"] });
    const rest = portion({
      cpus: 3,
      memMiB: 3000,
      ports: [
        { begin: 31_000, end: 31_002 },
        { begin: 31_004, end: 31_009 },
      ],
      sets: setsByName({ disks: ["d1"] }),
    });
    allocator.giveBack(holder, [rest], { untilMs: 9 });
    expect(allocator.allocate(0).grants).toEqual([]);
    allocator.giveBack(holder, [portion({ ...used, sets: disk })]);
    // One port more than was refused, so it is offered at once.
    expect(allocator.allocate(0).grants[0]?.portions).toEqual([all]);
  });

  it("that no longer exist on a node are not offered again after their holder returns them", () => {
    const allocator = new Allocator();
    const ports = [{ begin: 1, end: 2 }];
    const before = { ...whole, ports, sets: setsByName({ disks: ["d1", "d2"] }) };
    allocator.addNode("n1", nodeTerms([before]));
    allocator.addFramework("a", frameworkTerms({ roles: ["r"] }));
    allocator.allocate(0);
    const after = { ...whole, ports: [singlePort(1)], sets: setsByName({ disks: ["d1"] }) };
    allocator.updateNode("n1", nodeTerms([after]));
    allocator.giveBack({ framework: "a", role: "r", node: "n1" }, [before]);
    expect(allocator.allocate(0).grants[0]?.portions).toEqual([after]);
  });

  it("that are reserved while in use go to their role after they return", () => {
    const allocator = new Allocator();
    const sets = setsByName({ disks: ["d1"] });
    const ports = [singlePort(1)];
    const before = { ...whole, ports, sets };
    allocator.addNode("n1", nodeTerms([before]));
    allocator.addFramework("a", frameworkTerms({ roles: ["r"] }));
    allocator.allocate(0);
    const task = portion({ cpus: 1, ports, sets });
    allocator.giveBack({ framework: "a", role: "r", node: "n1" }, [
      portion({ cpus: 3, memMiB: 4000 }),
    ]);
    const reserved = portion({ ports, sets, reservations: [{ kind: "static", role: "s" }] });
    allocator.updateNode("n1", nodeTerms([whole, reserved]));
    allocator.addFramework("b", frameworkTerms({ roles: ["s"] }));
    allocator.suppress("a", "r");
    const [first] = allocator.allocate(0).grants;
    expect(first?.portions).toEqual([portion({ cpus: 3, memMiB: 4000 })]);
    allocator.giveBack({ framework: "a", role: "r", node: "n1" }, [task]);
    allocator.giveBack({ framework: "b", role: "s", node: "n1" }, first?.portions ?? []);
    expect(allocator.allocate(0).grants[0]?.portions).toEqual([whole, reserved]);
  });

  it("can only be returned by their holder", () => {
    const allocator = cluster(1, { a: ["r"] });
    allocator.allocate(0);
    const holder = { framework: "a", role: "r", node: "n1" };
    const port = portion({ ports: [{ begin: 1, end: 1 }] });
    expect(() => allocator.giveBack(holder, [port])).toThrow(
      "does not hold that much of node 'n1'",
    );
    expect(() => allocator.giveBack(holder, [portion({ cpus: 5 })])).toThrow("does not hold");
  });
});

describe("quota", () => {
  it("divides a node at the limit of the role or of one above it", () => {
    const allocator = cluster(2, { a: ["eng/x"], b: ["ops"] });
    allocator.setQuota("eng", { guarantee: {}, limit: { cpus: 3 } });
    const grants = allocator.allocate(0).grants;
    expect(grants.find(({ framework }) => framework === "a")?.portions[0]?.cpus).toBe(3);
    expect(told(grants)).toEqual(["n1 to a in eng/x", "n2 to b in ops"]);
    const again = { framework: "b", role: "ops", node: "n2" };
    allocator.giveBack(again, [whole]);
    allocator.suppress("b", "ops");
    expect(allocator.allocate(0).grants).toEqual([]);
    expect(allocator.explain({ ...again, framework: "a", role: "eng/x" }, 0)?.rule).toBe(
      "quota-limit",
    );
  });

  it("keeps free what unmet guarantees need, and gives it to their roles", () => {
    const allocator = cluster(2, { a: ["eng"], b: ["ops"] });
    allocator.suppress("a", "eng");
    allocator.setQuota("eng", { guarantee: { cpus: 6, memMiB: 4000 }, limit: {} });
    const first = allocator.allocate(0).grants;
    expect(first).toHaveLength(1);
    expect(first[0]?.portions[0]).toMatchObject({ cpus: 2, memMiB: 4000 });
    expect(allocator.explain({ framework: "b", role: "ops", node: "n2" }, 0)?.rule).toBe(
      "quota-guarantee",
    );
    allocator.revive("a", "eng");
    const held = allocator.allocate(0).grants.flatMap(({ portions }) => portions);
    expect(held.reduce((sum, { cpus }) => sum + cpus, 0)).toBe(4);
  });

  it("counts what is reserved for the role, whether it is in use or not", () => {
    const allocator = new Allocator();
    const reserved = portion({
      cpus: 3,
      memMiB: 1000,
      reservations: [{ kind: "static", role: "eng" }],
    });
    allocator.addNode("n1", nodeTerms([whole, reserved]));
    allocator.setQuota("eng", { guarantee: {}, limit: { cpus: 3, memMiB: 9000 } });
    allocator.addFramework("a", frameworkTerms({ roles: ["eng"] }));
    expect(allocator.consumed("eng")).toMatchObject({ cpus: 3, memMiB: 1000 });
    const portions = allocator.allocate(0).grants[0]?.portions ?? [];
    expect(portions.map(({ cpus, memMiB }) => [cpus, memMiB])).toEqual([
      [0, 4000],
      [3, 1000],
    ]);
  });
});

describe("reservations", () => {
  const offered = (allocator: Allocator): Portion[] =>
    allocator.allocate(0).grants.flatMap(({ portions }) => portions);

  it("go to the role and those below it, never to others", () => {
    const allocator = cluster(1, { other: ["ops"] });
    const reserved = [{ ...whole, reservations: [dynamic("eng")] }];
    allocator.updateNode("n1", nodeTerms(reserved));
    expect(offered(allocator)).toEqual([]);
    expect(allocator.explain({ framework: "other", role: "ops", node: "n1" }, 0)?.rule).toBe(
      "reserved",
    );
    allocator.addFramework("child", frameworkTerms({ roles: ["eng/x"] }));
    expect(offered(allocator)).toEqual(reserved);
  });

  it("can be refined, and return when the refinement is undone", () => {
    const allocator = cluster(1, { up: ["eng"] });
    const coarse = { ...whole, reservations: [dynamic("eng")] };
    const fine = { ...whole, reservations: [dynamic("eng"), dynamic("eng/x")] };
    allocator.updateNode("n1", nodeTerms([fine]));
    expect(offered(allocator)).toEqual([]);
    allocator.updateNode("n1", nodeTerms([coarse]));
    expect(offered(allocator)).toEqual([coarse]);
  });

  it("may contain volumes, which are offered whole to their role", () => {
    const allocator = new Allocator();
    allocator.addNode("n1", nodeTerms([portion({ cpus: 4, memMiB: 4000, diskMiB: 1000 })]));
    allocator.addFramework("a", frameworkTerms({ roles: ["eng"] }));
    const volume = portion({
      diskMiB: 600,
      reservations: [dynamic("eng")],
      volume: { id: "v1", path: "data" },
    });
    const rest = portion({ cpus: 4, memMiB: 4000, diskMiB: 400 });
    allocator.updateNode("n1", nodeTerms([rest, volume]));
    expect(allocator.consumed("eng")).toMatchObject({ cpus: 0, diskMiB: 600 });
    expect(offered(allocator).find((part) => part.volume?.id === "v1")?.diskMiB).toBe(600);
  });
});

describe("maintenance", () => {
  it("sends inverse offers to holders, and stops offers of the node while it lasts", () => {
    const allocator = cluster(1, { a: ["r"] });
    const holder = { framework: "a", role: "r", node: "n1" };
    allocator.allocate(0);
    allocator.scheduleMaintenance("n1", { startMs: 100, endMs: 200 }, 0);
    expect(allocator.allocate(0).inverseOffers).toHaveLength(1);
    expect(allocator.allocate(1).inverseOffers).toEqual([]);
    allocator.answerInverseOffer(holder, { accepted: false, refuseMs: 50 }, 10);
    expect(allocator.nextMs()).toBe(60);
    expect(allocator.allocate(60).inverseOffers).toHaveLength(1);
    allocator.giveBack(holder, [whole]);
    expect(allocator.allocate(150)).toEqual({ grants: [], inverseOffers: [] });
    expect(allocator.explain(holder, 150)?.rule).toBe("maintenance");
    expect(allocator.allocate(200).grants).toHaveLength(1);
  });

  it("stops offers of a deactivated node, while its resources stay in use", () => {
    const allocator = cluster(2, { a: ["r"] });
    allocator.allocate(0);
    allocator.deactivateNode("n1", { rule: "draining", message: "it is being drained" });
    for (const node of ["n1", "n2"])
      allocator.giveBack({ framework: "a", role: "r", node }, [whole]);
    expect(told(allocator.allocate(0).grants)).toEqual(["n2 to a in r"]);
    allocator.reactivateNode("n1");
    expect(told(allocator.allocate(0).grants)).toEqual(["n1 to a in r"]);
  });
});
