import { servicesBench } from "../../../../../test/benches/services-bench";
import { resources, serviceSpec } from "../../../../../test/samples/specs";
import type { ServiceSpec } from "../../../../model/service";

const web = { ...serviceSpec("web"), everywhere: true };

/** Nodes of the world that take tasks, as the master tells the scheduler. */
function benchOf(...nodes: string[]) {
  const bench = servicesBench(...nodes);
  const { world, scheduler } = bench;
  const open = (name: string, attributes: Record<string, string> | undefined = {}): void =>
    void world.obey(scheduler.node(name, attributes, world.at()));
  const close = (name: string): void =>
    void world.obey(scheduler.node(name, undefined, world.at()));
  let stored: ServiceSpec | undefined;
  /** Stores the service as the API does: instances that can keep running keep their version. */
  const put = (spec: ServiceSpec): void => {
    stored = scheduler.keepVersion(stored, spec);
    bench.want(stored);
  };
  const places = (): string[] =>
    world
      .seen()
      .map(({ node }) => node)
      .sort();
  for (const name of nodes) open(name);
  return { ...bench, put, open, close, places };
}

describe("a service with an instance on every node", () => {
  it("runs once on each, also on one that comes later", () => {
    const { world, want, places, open, why, view } = benchOf("n1", "n2", "n3");
    want(web);
    world.settle();
    expect(places()).toEqual(["n1", "n2", "n3"]);
    expect(view()?.phase).toBe("running");
    expect(why()?.summary).toBe("3 of 3 nodes have a healthy instance");

    world.addNode("n4");
    open("n4");
    expect(places()).toEqual(["n1", "n2", "n3", "n4"]);
    expect(view()?.phase).toBe("deploying");
    world.settle();
    expect(why()).toMatchObject({ wanted: 4, healthy: 4 });
  });

  it("leaves out nodes that do not meet its constraints", () => {
    const { world, put, places, open, why, ids } = benchOf("n1");
    world.addNode("n2", resources(), { disk: "ssd" });
    open("n2", { disk: "ssd" });
    const constraints = [{ attribute: "disk", operator: "LIKE" as const, value: "ssd" }];
    put({ ...web, constraints });
    world.settle();
    expect(places()).toEqual(["n2"]);
    expect(why()).toMatchObject({ wanted: 1, summary: "1 of 1 nodes have a healthy instance" });
    const before = ids();
    put(web);
    world.settle();
    expect(places()).toEqual(["n1", "n2"]);
    put({ ...web, constraints });
    world.settle();
    expect(ids()).toEqual(before);
  });

  it.each(["lost", "drained"])("is whole without a node that is %s, and has it again", (how) => {
    const { world, want, places, open, close, view } = benchOf("n1", "n2", "n3");
    want(web);
    world.settle();
    close("n2");
    if (how === "lost") world.lose("n2");
    else world.drain("n2", true);
    world.settle();
    expect(places()).toEqual(["n1", "n3"]);
    expect(view()?.phase).toBe("running");
    if (how === "lost") world.giveBack("n2");
    else world.drain("n2", false);
    open("n2");
    world.settle();
    expect(places()).toEqual(["n1", "n2", "n3"]);
    expect(view()?.phase).toBe("running");
  });

  it("is updated node by node, a quarter at a time, each beside the old instance", () => {
    const names = ["n1", "n2", "n3", "n4", "n5"];
    const { world, want, places } = benchOf(...names);
    want(web);
    world.settle();
    want({ ...web, image: "web:2" });
    const most: number[] = [];
    for (let round = 0; round < 10; round++) {
      most.push(world.seen().filter((task) => !task.dying).length);
      for (const name of names)
        expect(world.on(name).filter((task) => !task.dying && task.healthy)).not.toEqual([]);
      world.settle().pass(3000);
    }
    expect(Math.max(...most)).toBe(7);
    expect(places()).toEqual(names);
    expect(world.seen().every(({ spec }) => spec.image === "web:2")).toBe(true);
  });

  it("replaces one after the other where two have no room on a node", () => {
    const { world, want, places } = benchOf("n1", "n2", "n3");
    const ports = [{ name: "http", containerPort: 80, hostPort: 31_000, protocol: "tcp" as const }];
    want({ ...web, ports });
    world.settle();
    expect(places()).toEqual(["n1", "n2", "n3"]);
    want({ ...web, ports, image: "web:2" });
    let least = 3;
    for (let round = 0; round < 20; round++) {
      const serving = world.seen().filter((task) => task.healthy && !task.dying);
      least = Math.min(least, serving.length);
      world.settle().pass(1000);
    }
    expect(least).toBe(2);
    expect(world.seen().map(({ spec }) => spec.image)).toEqual(["web:2", "web:2", "web:2"]);
  });

  it("names the node that has no room for it, and the way out", () => {
    const { world, want, places, open, why, view } = benchOf("n1", "n2");
    world.addNode("n3", resources({ cpus: 4, memMiB: 32 }));
    open("n3");
    want({ ...web, memMiB: 64 });
    world.settle();
    expect(places()).toEqual(["n1", "n2"]);
    expect(view([{ node: "n3", rule: "declined", message: "declined" }])?.phase).toBe(
      "unplaceable",
    );
    expect(why([{ node: "n3", rule: "declined", message: "declined" }])?.summary).toBe(
      "2 of 3 nodes have a healthy instance: 'web' has no room on n3: needs 64 MiB of memory, 32 free. Free the node, ask for less, or leave the node out by a constraint (node UNLIKE n3)",
    );
  });

  it.each<Partial<ServiceSpec>>([
    {},
    { sharedPorts: [80], constraints: [{ attribute: "node", operator: "UNIQUE" }] },
  ])("keeps its instances when a number of them becomes one on every node, with %j", (more) => {
    const { world, put, ids } = benchOf("n1", "n2", "n3");
    const counted = { ...serviceSpec("web", { instances: 2 }), ...more };
    put(counted);
    world.settle();
    const before = ids();
    put({ ...web, ...more, constraints: [] });
    world.settle();
    expect(ids()).toEqual(expect.arrayContaining(before));
    expect(ids()).toHaveLength(3);
  });
});
