import { frameworkInfo, KernelBench } from "../../../test/benches/kernel-bench";
import { nodeInfo, resources, taskSpec } from "../../../test/samples/specs";
import type { NodeReserved } from "../../model/sharing/reservations";
import type { Portion, Reservation } from "../../model/sharing/portion";
import { portion } from "../../model/sharing/portion";
import type { OfferOperation } from "../../model/sharing/scheduler";
import { recoveryMs } from "./recovery";

const eng: Reservation = { kind: "dynamic", role: "eng", principal: "ann" };
const reserved = (parts: Partial<Portion>): Portion => portion({ reservations: [eng], ...parts });
const disk = reserved({ diskMiB: 100 });
const data = { ...disk, volume: { id: "data", path: "data" } };

function operation(
  kind: "reserve" | "unreserve" | "create" | "destroy",
  ...portions: Portion[]
): OfferOperation {
  return { kind: "reserved", id: kind, change: { kind, portions } };
}

/**
 * A node with 4 cpus, 4000 MiB of memory and 1000 MiB of disk, offered to `eng`, whose principal is
 * ann.
 */
function bench(): KernelBench {
  const made = new KernelBench(["n1"], { n1: "alive" }, []);
  made.subscribe("f", frameworkInfo({ roles: ["eng"], principal: "ann" }));
  made.attach("n1", [], { diskMiB: 1000 });
  return made;
}

describe("an accept call that reserves", () => {
  it("waits for the store, then launches on the reservation, and is offered the rest", () => {
    const kernel = bench();
    const cpus = reserved({ cpus: 1, memMiB: 100 });
    const task = taskSpec("t", { framework: "f", diskMiB: 100, portions: [cpus, data] });
    kernel.take();
    kernel.accept(
      ["7-1"],
      [
        operation("reserve", cpus, disk),
        operation("create", data),
        { kind: "launch", tasks: [task] },
      ],
      "f",
    );
    expect(kernel.take()).toEqual(["store-reserved n1"]);
    kernel.stored("n1");
    expect(kernel.take()).toEqual([
      "n1 < reserved 1",
      "f < operation reserve finished",
      "f < operation create finished",
      "n1 < launch t",
    ]);
    const launched = kernel.kernel.tasks()[0]?.spec.portions ?? [];
    expect(launched.find(({ volume }) => volume)?.volume).toEqual({
      ...data.volume,
      directory: "7-1",
    });
    kernel.pass(5000);
    expect(kernel.take()).toEqual(["f < offers 7-2:n1:3"]);
  });

  it.each([
    ["has died", { kind: "member", node: "n1", status: "dead" }],
    ["is gone from the master", { kind: "detached", node: "n1" }],
    ["is unhealthy", { kind: "health", node: "n1", unhealthy: "Docker does not answer" }],
  ] as const)("launches nothing where the node %s by then: its task is dropped", (_how, end) => {
    const kernel = bench();
    const tasks = [taskSpec("t", { framework: "f" })];
    kernel.accept(["7-1"], [operation("reserve", disk), { kind: "launch", tasks }], "f");
    kernel.feed(end).take();
    kernel.stored("n1");
    const said = kernel.take();
    expect(said).toContain("f < update t TASK_DROPPED invalid-offer");
    expect(said).not.toContain("n1 < launch t");
    expect(kernel.kernel.tasks()).toEqual([]);
    kernel.member("n1", "alive").attach("n1", [], { diskMiB: 1000 });
    expect(kernel.take()).toContain("f < offers 7-2:n1:4");
  });

  it("changes nothing where the store is unavailable: its task is dropped, all is offered again", () => {
    const kernel = bench();
    const tasks = [taskSpec("t", { framework: "f" })];
    kernel.take();
    kernel.accept(["7-1"], [operation("reserve", disk), { kind: "launch", tasks }], "f");
    kernel.stored("n1", "Consul does not answer");
    expect(kernel.take()).toEqual([
      "store-reserved n1",
      "f < operation reserve failed Consul does not answer",
      "f < update t TASK_DROPPED invalid-offer",
      "f < offers 7-2:n1:4",
    ]);
  });

  /**
   * @mesos event UPDATE_OPERATION_STATUS also: FINISHED may follow FAILED if only Consul's answer
   *   was lost
   */
  it("is told to have been done after all where it was stored, and only the answer was lost", () => {
    const kernel = bench();
    kernel.accept(["7-1"], [operation("reserve", disk)], "f");
    const written = kernel.kernel.nodes().get("n1")?.storing;
    kernel.stored("n1", "Consul does not answer").take();
    const { id, info } = { id: "f", info: frameworkInfo({ roles: ["eng"], principal: "ann" }) };
    kernel.desired({ reserved: written ? [written] : [], frameworks: [{ id, info }] });
    expect(kernel.take()).toContain("f < operation reserve finished");
  });

  it.each([
    [operation("reserve", reserved({ cpus: 5 })), "needs 5 cpus, 4 free"],
    [operation("reserve", portion({ cpus: 1 })), "the last one must be dynamic"],
    [operation("unreserve", disk), "needs 100 MiB of disk, 0 free"],
    [operation("create", data), "needs 100 MiB of disk, 0 free"],
    [operation("destroy", data), "there is no volume 'data'"],
    [
      operation("reserve", portion({ cpus: 1, reservations: [{ kind: "dynamic", role: "ads" }] })),
      "the offer is for role 'eng'",
    ],
    [
      operation("reserve", portion({ cpus: 1, reservations: [{ ...eng, principal: "bob" }] })),
      "principal 'bob' is not that of the framework, 'ann'",
    ],
  ])("is refused an impossible operation at once: %j", (wrong, why) => {
    const kernel = bench();
    kernel.take();
    kernel.accept(["7-1"], [wrong], "f");
    expect(kernel.take()[0]).toContain(why);
  });
});

describe("what is reserved", () => {
  it("survives a change of master, for its role only, and only DESTROY removes a volume", () => {
    const before = bench();
    before.accept(["7-1"], [operation("reserve", disk), operation("create", data)], "f");
    before.stored("n1");
    const stored = before.kernel.nodes().get("n1")?.reserved;
    const after = new KernelBench(["n1"], { n1: "alive" }, [], false);
    after.desired({ reserved: stored ? [stored] : [] });
    after.subscribe("g", frameworkInfo({ roles: ["ads"] })).attach("n1", [], { diskMiB: 1000 });
    expect(after.take().at(-1)).toBe("g < offers 7-1:n1:4");
    expect(after.offered).toMatchObject([{ diskMiB: 900 }]);
    after.call({ kind: "decline", offerIds: ["7-1"], refuseMs: 1e6 }, "g");
    after.subscribe("f", frameworkInfo({ roles: ["eng"], principal: "ann" })).take();
    after.accept(["7-2"], [operation("destroy", data)], "f").stored("n1");
    expect(after.take()).toContain("n1 < reserved 2 without 7-1");
  });

  it("is not offered to others by a new master that has neither the store nor a copy", () => {
    const bench = new KernelBench([], { n1: "alive" }, ["services"], false).attach("n1");
    bench.subscribe("f").pass(recoveryMs).take();
    expect(bench.kernel.recovering).toBe(false);
    expect(bench.pass(3_600_000).take()).toEqual([]);
    expect(bench.why("f")).toEqual(["n1 unread"]);
    bench.desired({ authoritative: false });
    expect(bench.take().join()).toContain("offers 7-1:n1:4");
  });

  it("can be changed by an operator while no task holds it", () => {
    const kernel = bench();
    const task = taskSpec("t", { framework: "f", cpus: 3 });
    kernel.accept(["7-1"], [{ kind: "launch", tasks: [task] }], "f").take();
    const change = (cpus: number) => ({ kind: "reserve", portions: [reserved({ cpus })] }) as const;
    kernel.feed({ kind: "change-reservations", node: "n1", change: change(2), request: 1 });
    expect(kernel.take()).toEqual(["reservations-changed 1 needs 2 cpus, 1 free"]);
    kernel
      .feed({ kind: "change-reservations", node: "n1", change: change(1), request: 2 })
      .stored("n1");
    expect(kernel.take()).toEqual([
      "store-reserved n1",
      "n1 < reserved 1",
      "reservations-changed 2",
      "f < offers 7-2:n1:1",
    ]);
  });
});

describe("a master that has an old copy of the store", () => {
  /** A node's copy of a volume of `eng`, made by the operations `reserve` and `create`. */
  function madeBefore(): NodeReserved {
    const before = bench();
    before.accept(["7-1"], [operation("reserve", disk), operation("create", data)], "f");
    return before.stored("n1").kernel.nodes().get("n1")!.reserved;
  }
  const node = nodeInfo("n1", { resources: resources({ diskMiB: 1000 }) });

  /** Consul is unavailable, so `copy` is all that the master has. */
  function withCopy(copy: readonly NodeReserved[], kept?: NodeReserved): KernelBench {
    return new KernelBench(["n1"], { n1: "alive" }, [], false)
      .desired({ reserved: copy, authoritative: false })
      .subscribe("g", frameworkInfo({ roles: ["ads"] }))
      .subscribe("f", frameworkInfo({ roles: ["eng"], principal: "ann" }), ["eng"])
      .feed({ kind: "attached", node, tasks: [], reserved: kept });
  }

  it("learns newer reservations from the node, and offers them to no one else", () => {
    const kept = madeBefore();
    const after = withCopy([], kept);
    expect(after.offered).toMatchObject([{ diskMiB: 900 }]);
    expect(after.take()).toContain("n1 < reserved 1");
    after.call({ kind: "decline", offerIds: ["7-1"], refuseMs: 1e6 }, "g");
    after.call({ kind: "revive" }, "f").take();
    after.accept(["7-2"], [operation("destroy", data)], "f").stored("n1");
    expect(after.take()).toContain("f < operation destroy finished");
  });

  it("restores what the store has lost as soon as it answers", () => {
    const after = withCopy([], madeBefore());
    after.take();
    expect(after.desired({ reserved: [] }).take()).toContain("store-reserved n1");
    const stored = after.kernel.nodes().get("n1")?.storing;
    expect(stored).toMatchObject({ version: 2, portions: madeBefore().portions });
    expect(
      after
        .stored("n1")
        .desired({ reserved: stored ? [stored] : [] })
        .take(),
    ).not.toContain("store-reserved n1");
  });

  it("keeps the copy's reservations if the node was unavailable or has a new disk", () => {
    const newer = { ...madeBefore(), version: 2 };
    const older = { ...newer, version: 1, portions: [] };
    for (const kept of [undefined, older]) {
      const after = withCopy([newer], kept);
      expect(after.offered).toMatchObject([{ diskMiB: 900 }]);
      expect(after.take()).toContain("n1 < reserved 2");
    }
  });

  it("knows earlier operations, and cannot say anything of others until the store has answered", () => {
    const after = withCopy([], madeBefore());
    const asked = ["create", "x"].map((id) => ({ id, node: "n1" }));
    const ask = (): string[] => {
      after.take();
      return after.call({ kind: "reconcile-operations", operations: asked }, "f").take();
    };
    expect(ask()).toEqual([
      "f < operation create finished",
      "f < operation x recovering the store has not been read yet, so the outcome is not known",
    ]);
    after.desired({ reserved: [] });
    expect(ask()[1]).toContain("f < operation x unknown");
  });
});
