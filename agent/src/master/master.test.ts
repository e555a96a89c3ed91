import { ObedientAgent, runningMaster, servicesOf } from "../../test/benches/master-bench";
import { member, nodeInfo, serviceSpec } from "../../test/samples/specs";
import { ControlError } from "../ports/control";

const web = serviceSpec("web", { instances: 3 });

const running = (): ReturnType<typeof runningMaster> => runningMaster(web);

describe("the master", () => {
  it("admits the nodes that attach, stores them, and runs a service on them", async () => {
    const { bench, master } = await running();
    expect(Object.keys(bench.store.state.nodes)).toEqual(["n1", "n2", "n3"]);
    expect(bench.store.written.filter((change) => change.kind === "put-node")).toHaveLength(3);
    expect(bench.tasks()).toHaveLength(3);
    expect(servicesOf(master.control).services()).toMatchObject([{ phase: "running", updated: 3 }]);
    expect(servicesOf(master.control).why("web").summary).toBe(
      "all 3 instances run and are healthy",
    );
    expect(master.control.tasks()).toMatchObject([
      { service: "web", framework: "services", state: "TASK_RUNNING" },
      { service: "web" },
      { service: "web" },
    ]);
    expect(master.control.nodes()).toMatchObject([
      { name: "n1", master: true, attached: true, status: "alive", tasks: 1, used: { cpus: 0.1 } },
      { name: "n2", master: false, tasks: 1 },
      { name: "n3", master: false, tasks: 1 },
    ]);
  });

  it("writes nothing for an unchanged service, and reports unknown services", async () => {
    const { bench, master } = await running();
    const before = bench.store.written.length;
    await expect(
      bench.settled(servicesOf(master.control).putService({ ...web })),
    ).resolves.toMatchObject({
      phase: "running",
    });
    expect(bench.store.written).toHaveLength(before);
    await expect(servicesOf(master.control).deleteService("nope")).rejects.toMatchObject({
      fault: "not-found",
      message: "there is no service 'nope': 'covey services' lists those there are",
    });
    await expect(master.control.drain("n9", 0)).rejects.toMatchObject({
      fault: "not-found",
      message: "there is no node 'n9'; the admitted nodes are: n1, n2, n3",
    });
    await bench.settled(servicesOf(master.control).deleteService("web"));
    expect(bench.tasks()).toEqual([]);
  });

  it("moves the tasks of a dead node, sweeps its catalog entries, and kills the old tasks when it returns", async () => {
    const { bench, master } = await running();
    bench.links.isolate("n3", true);
    await bench.clock.advanceSettled(10);
    expect(master.control.nodes()[2]).toMatchObject({ attached: false, status: "alive" });
    expect(bench.tasks()).toHaveLength(3);
    bench.turn(master, "n3", "dead");
    await bench.clock.advanceSettled(10);
    expect(bench.swept).toEqual(["n3"]);
    expect(bench.agent("n1").tasks.size + bench.agent("n2").tasks.size).toBe(3);
    expect(servicesOf(master.control).services()).toMatchObject([{ phase: "running" }]);
    bench.links.isolate("n3", false);
    bench.turn(master, "n3", "alive");
    bench.agent("n3").attach(nodeInfo("n1").address);
    await bench.clock.advanceSettled(10);
    expect(bench.agent("n3").tasks.size).toBe(0);
    expect(bench.tasks()).toHaveLength(3);
  });

  it("sweeps until the catalog answers, unless the node returns first", async () => {
    const { bench, master } = await running();
    bench.catalog.down = true;
    for (const node of ["n2", "n3"]) {
      bench.links.isolate(node, true);
      bench.turn(master, node, "dead");
    }
    await bench.clock.advanceSettled(400);
    bench.turn(master, "n3", "alive");
    bench.catalog.down = false;
    await bench.clock.advanceSettled(5000);
    expect(bench.swept).toEqual(["n2", "n3", "n2"]);
  });

  it("stops sweeping a node that attaches while the mesh still takes it for dead", async () => {
    const { bench, master } = await running();
    bench.links.isolate("n3", true);
    bench.turn(master, "n3", "dead");
    await bench.clock.advanceSettled(14_000);
    bench.links.isolate("n3", false);
    bench.agent("n3").attach(nodeInfo("n1").address);
    await bench.clock.advanceSettled(5000);
    expect(bench.swept).toEqual(["n3"]);
  });

  it("keeps a stored drain if the agent attaches to a new master that has not read the store yet", async () => {
    const { bench, master } = await runningMaster(serviceSpec("web", { instances: 1 }));
    await bench.settled(master.control.drain("n3", 0));
    master.stop("killed");
    bench.master("n1").start(2);
    bench.attachAll("n1");
    await bench.clock.advanceSettled(10_000);
    expect(bench.store.state.nodes["n3"]).toMatchObject({ draining: true });
  });

  it("drains a node durably: its tasks move, and then the drain can be cancelled", async () => {
    const { bench, master } = await running();
    await bench.settled(master.control.drain("n1", 30_000));
    expect(bench.agent("n1").tasks.size).toBe(0);
    expect(bench.tasks()).toHaveLength(3);
    expect(bench.store.state.nodes["n1"]?.draining).toBe(true);
    await bench.settled(master.control.undrain("n1"));
    expect(master.control.nodes()[0]).toMatchObject({ draining: false });
  });

  it("forgets a node that is gone for good", async () => {
    const { bench, master } = await running();
    bench.turn(master, "n3", "left");
    bench.members.delete("n3");
    await bench.settled(master.control.forget("n3"));
    expect(Object.keys(bench.store.state.nodes)).toEqual(["n1", "n2"]);
    expect(master.control.nodes().map((node) => node.name)).toEqual(["n1", "n2"]);
    expect(bench.agent("n3").closed).toBe("the node was forgotten");
  });

  it("hands over to a fit voter, and says why others are not fit", async () => {
    const { bench, master } = await running();
    const transfer = (to?: string): Promise<unknown> => master.control.transfer(to);
    await expect(transfer()).resolves.toEqual({ name: "n2", term: 2 });
    await bench.settled(master.control.drain("n2", 30_000));
    await expect(transfer()).resolves.toMatchObject({ name: "n3" });
    await expect(transfer("n2")).rejects.toMatchObject({
      fault: "conflict",
      message: "n2 cannot become master now: it is draining",
    });
    bench.agent("n3").say({ kind: "health", unhealthy: "Docker does not answer" });
    await bench.clock.advanceSettled(10);
    await expect(transfer()).rejects.toMatchObject({
      fault: "conflict",
      message:
        "no other voter is fit to be master: n2 is draining, n3 is unhealthy (Docker does not answer)",
    });
    await expect(transfer("n1")).rejects.toMatchObject({ message: "n1 is the master already" });
    await expect(transfer("n9")).rejects.toMatchObject({
      fault: "not-found",
      message: "there is no voter 'n9': only voters can become master, and these are n1, n2, n3",
    });
  });

  it("does nothing while its lease is not valid, and catches up afterwards", async () => {
    const { bench, master } = await running();
    bench.mayAct = false;
    bench.links.isolate("n3", true);
    bench.turn(master, "n3", "dead");
    await bench.clock.advanceSettled(100);
    expect(bench.agent("n1").tasks.size + bench.agent("n2").tasks.size).toBe(2);
    bench.mayAct = true;
    master.resume();
    await bench.clock.advanceSettled(100);
    expect(bench.agent("n1").tasks.size + bench.agent("n2").tasks.size).toBe(3);
  });

  describe.each(["web", "new"])("stores the service '%s' while its lease lapses", (name) => {
    const spec = serviceSpec(name, { instances: 1 });

    it("and answers with that definition once the lease is back", async () => {
      const { bench, master } = await running();
      const answer = servicesOf(master.control).putService(spec);
      bench.mayAct = false;
      bench.clock.after(50, () => {
        bench.mayAct = true;
        master.resume();
      });
      expect(await bench.settled(answer)).toMatchObject({ spec: { name, instances: 1 } });
    });

    it("and gives a client that asks again meanwhile the same answer", async () => {
      const { bench, master } = await running();
      const services = servicesOf(master.control);
      const first = services.putService(spec);
      bench.mayAct = false;
      await bench.clock.advanceSettled(50);
      const second = services.putService(spec);
      bench.clock.after(50, () => {
        bench.mayAct = true;
        master.resume();
      });
      const stored = { spec: { name, instances: 1 } };
      expect(await bench.settled(Promise.all([first, second]))).toMatchObject([stored, stored]);
    });

    it("and tells the client to ask again if the lease stays away", async () => {
      const { bench, master } = await running();
      const answer = servicesOf(master.control).putService(spec);
      bench.mayAct = false;
      const refusal = answer.catch((error: unknown) => error);
      await bench.clock.advanceSettled(4000);
      expect(await refusal).toMatchObject({ fault: "deposed" });
    });
  });

  it("refuses an agent whose certificate is for another node", async () => {
    const { bench, master } = await running();
    bench.agent("n2").say({ kind: "attach", node: nodeInfo("n3"), tasks: [] });
    await bench.clock.advanceSettled(10);
    expect(bench.agent("n2").closed).toContain("certificate is for 'n2', not 'n3'");
    expect(master.control.nodes()[2]).toMatchObject({ attached: true });
  });

  it.each([
    ["0.4.0", expect.stringMatching(/'n2' runs Covey 0.4.0.* deploy with Covey 0.5.0 first/)],
    ["0.5.0", undefined],
  ])("refuses an agent of %s only if it must go through 0.5.0", async (version, why: unknown) => {
    const { bench } = await running();
    const agent = new ObedientAgent(bench.links, "n2");
    agent.version = version;
    agent.attach(nodeInfo("n1").address);
    await bench.clock.advanceSettled(10);
    expect(agent.closed).toEqual(why);
  });
});

describe("an agent that attaches again", () => {
  it("uses its new stream only, and the old one is closed", async () => {
    const { bench, master } = await running();
    const old = bench.agent("n2");
    const again = new ObedientAgent(bench.links, "n2");
    for (const [id, task] of old.tasks) again.tasks.set(id, task);
    again.attach(nodeInfo("n1").address);
    old.say({ kind: "health", unhealthy: "said on the old stream" });
    await bench.clock.advanceSettled(10);
    expect(old.closed).toBe("the agent has attached again");
    expect(master.control.nodes()[1]).toMatchObject({ attached: true, unhealthy: undefined });
    again.say({ kind: "health", unhealthy: "Docker does not answer" });
    await bench.clock.advanceSettled(10);
    expect(master.control.nodes()[1]).toMatchObject({ unhealthy: "Docker does not answer" });
  });
});

describe("a change of master", () => {
  it("neither restarts nor duplicates a task, and gives no false answers until all agents have returned", async () => {
    const { bench, master } = await running();
    const before = bench.tasks();
    master.stop("killed");
    const next = bench.master("n2");
    next.start(2);
    bench.agent("n2").attach(nodeInfo("n2").address);
    bench.agent("n3").attach(nodeInfo("n2").address);
    await bench.clock.advanceSettled(1000);
    expect(() => next.control.tasks()).toThrow(
      expect.objectContaining({ fault: "recovering" }) as Error,
    );
    expect(servicesOf(next.control).services()).toMatchObject([{ phase: "deploying" }]);
    bench.agent("n1").attach(nodeInfo("n2").address);
    await bench.clock.advanceSettled(10);
    expect(bench.tasks()).toEqual(before);
    expect(
      next.control
        .tasks()
        .map((task) => task.id)
        .sort(),
    ).toEqual(before);
    expect(servicesOf(next.control).services()).toMatchObject([{ phase: "running" }]);
    const launches = [...bench.agents.values()].flatMap((agent) => agent.heard);
    expect(launches.filter((message) => message.kind === "launch")).toHaveLength(3);
  });

  it("moves the tasks of the node that died with the old master", async () => {
    const { bench, master } = await running();
    master.stop("killed");
    bench.links.isolate("n1", true);
    bench.members.set("n1", member("n1", "suspect"));
    const next = bench.master("n2");
    next.start(2);
    bench.agent("n2").attach(nodeInfo("n2").address);
    bench.agent("n3").attach(nodeInfo("n2").address);
    await bench.clock.advanceSettled(1000);
    expect(servicesOf(next.control).services()).toMatchObject([{ phase: "deploying" }]);
    bench.turn(next, "n1", "dead");
    await bench.clock.advanceSettled(10);
    expect(bench.agent("n2").tasks.size + bench.agent("n3").tasks.size).toBe(3);
    expect(bench.swept).toEqual(["n1"]);
  });

  it("makes the old master, fenced by the store, resign and say so", async () => {
    const { bench, master } = await running();
    bench.store.state = { ...bench.store.state, term: 5 };
    await expect(
      bench.settled(servicesOf(master.control).putService({ ...web, instances: 4 })),
    ).rejects.toMatchObject({ fault: "deposed" });
    expect(bench.deposed).toEqual(["n1 5 term 5 has taken the store"]);
    expect(master.acting).toBe(false);
    expect(() => master.control.nodes()).toThrow(ControlError);
    expect(bench.agent("n2").closed).toBeDefined();
  });
});
