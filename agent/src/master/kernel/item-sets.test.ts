import { frameworkInfo, KernelBench } from "../../../test/benches/kernel-bench";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { setsByName } from "../../model/sharing/item-set";
import { portion } from "../../model/sharing/portion";
import type { TaskSpec } from "../../model/task/task";

const sets = setsByName({ licences: ["a", "b"] });
const withA = taskSpec("t", { framework: "f", sets: setsByName({ licences: ["a"] }) });

/** A node that has two licences, offered to `f`. */
function bench(roles = ["eng"]): KernelBench {
  const made = new KernelBench(["n1"], { n1: "alive" }, []);
  return made.subscribe("f", frameworkInfo({ roles, principal: "ann" })).attach("n1", [], { sets });
}

function offered(kernel: KernelBench): unknown {
  return kernel.offered.map((one) => one.sets);
}

describe("items of a node", () => {
  it("are offered until a task uses them, and again after it has ended", () => {
    const kernel = bench();
    expect(offered(kernel)).toEqual([sets]);
    kernel.launch(["7-1"], [withA], "f").pass(5000);
    expect(offered(kernel)).toEqual([setsByName({ licences: ["b"] })]);
    expect(kernel.kernel.usedOn("n1")?.sets).toEqual(withA.sets);
    const status = taskStatus("t", "n1", "TASK_FINISHED", { uuid: "u" });
    kernel.feed({ kind: "status", node: "n1", status, spec: withA });
    expect(offered(kernel)).toEqual([withA.sets]);
    kernel.call({ kind: "decline", offerIds: ["7-2", "7-3"], refuseMs: 0 }, "f").pass(5000);
    expect(offered(kernel)).toEqual([sets]);
  });

  it("stay with their task when its agent restarts and under the next master", () => {
    const task = { spec: withA, state: "TASK_RUNNING" } as const;
    const rest = [setsByName({ licences: ["b"] })];
    const kernel = bench().launch(["7-1"], [withA], "f").runs("n1", withA);
    kernel.feed({ kind: "detached", node: "n1" }).attach("n1", [task], { sets }).pass(5000);
    expect(offered(kernel)).toEqual(rest);
    const next = new KernelBench(["n1"], { n1: "alive" }, []);
    next.attach("n1", [task], { sets }).subscribe("f", frameworkInfo({ roles: ["eng"] }));
    expect(offered(next)).toEqual(rest);
  });

  it("go to only one task of an accept call, and to none if they were not offered", () => {
    const kernel = bench();
    const task = (id: string, item: string): TaskSpec =>
      taskSpec(id, { framework: "f", sets: setsByName({ licences: [item] }) });
    kernel.take();
    kernel.launch(["7-1"], [task("one", "a"), task("two", "a"), task("three", "c")], "f");
    expect(kernel.take()).toEqual([
      "n1 < launch one",
      "note task 'two' of framework 'f' is TASK_ERROR: the offer does not cover task 'two': needs 'a' of set 'licences', free is 'b'",
      "f < update two TASK_ERROR task-invalid",
      "note task 'three' of framework 'f' is TASK_ERROR: the offer does not cover task 'three': needs 'c' of set 'licences', free is 'b'",
      "f < update three TASK_ERROR task-invalid",
    ]);
  });

  it("can be reserved and unreserved like amounts", () => {
    const kernel = bench();
    const reserved = portion({
      sets: setsByName({ licences: ["a"] }),
      reservations: [{ kind: "dynamic", role: "eng", principal: "ann" }],
    });
    const change = (kind: "reserve" | "unreserve", id: string): void => {
      const operation = { kind: "reserved", id, change: { kind, portions: [reserved] } } as const;
      kernel.accept([id], [operation], "f").stored("n1").pass(5000);
    };
    change("reserve", "7-1");
    expect(kernel.kernel.nodes().get("n1")?.reserved.portions).toEqual([reserved]);
    kernel.subscribe("g", frameworkInfo({ roles: ["ads"] }));
    kernel.call({ kind: "decline", offerIds: ["7-2"], refuseMs: 1e6 }, "f").pass(100);
    expect(offered(kernel)).toEqual([setsByName({ licences: ["b"] })]);
    kernel.call({ kind: "decline", offerIds: ["7-3"], refuseMs: 1e6 }, "g");
    kernel.call({ kind: "revive" }, "f");
    change("unreserve", "7-4");
    expect(kernel.kernel.nodes().get("n1")?.reserved.portions).toEqual([]);
  });
});
