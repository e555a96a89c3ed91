import { frameworkInfo, KernelBench } from "../../../test/benches/kernel-bench";
import { frameworkSupply, frameworkWhy } from "./framework-why";

const why = (bench: KernelBench, id = "f") =>
  frameworkWhy(bench.kernel, id, { nowMs: bench.nowMs, wallMs: 0 });

function bench(roles = ["a"]): KernelBench {
  const made = new KernelBench(["n1", "n2"], { n1: "alive", n2: "alive" }, []);
  return made.attach("n1").attach("n2").subscribe("f", frameworkInfo({ roles }));
}

describe("why a framework is not offered more", () => {
  it("is told node by node in each of its roles", () => {
    const kernel = bench(["a", "b"]).feed({ kind: "drain", node: "n2", byMs: 0 });
    const held = kernel.kernel.frameworks().get("f")?.offers ?? [];
    kernel.call({ kind: "suppress", roles: ["b"] }, "f");
    kernel.call({ kind: "decline", offerIds: [...held], refuseMs: 5000 }, "f");
    kernel.call({ kind: "suppress", roles: ["a"] }, "f");
    const { summary, roles } = why(kernel);
    expect(summary).toBe("it is offered nothing: suppressed (2), draining (2)");
    expect(roles.map(({ role, refusals }) => [role, ...refusals.map(({ node }) => node)])).toEqual([
      ["a", "n1", "n2"],
      ["b", "n1", "n2"],
    ]);
    expect(roles[0]?.refusals[0]?.message).toBe("framework 'f' has suppressed its offers");
  });

  it("is that it has not answered, is disconnected, or is not there", () => {
    const kernel = bench();
    expect(why(kernel).summary).toBe("it holds 2 offers that it has not answered");
    kernel.feed({ kind: "disconnect", framework: "f" });
    expect(why(kernel).summary).toContain("its scheduler is not connected");
    expect(() => why(kernel, "g")).toThrow("there is no framework 'g'; known are: f");
  });
});

it("is told what it could have in a role of its, whoever it is offered to", () => {
  const { kernel } = bench(["a", "b"]).feed({ kind: "drain", node: "n2", byMs: 0 });
  const at = { nowMs: 0, wallMs: 0 };
  const { nodes, refusals } = frameworkSupply(kernel, "f", at, "b");
  expect(nodes.map(({ node, portions }) => [node, portions[0]?.cpus])).toEqual([["n1", 4]]);
  expect(refusals).toEqual([{ node: "n2", rule: "draining", message: "it is being drained" }]);
  expect(() => frameworkSupply(kernel, "f", at, "c")).toThrow(
    "framework 'f' is not in role 'c': ask for one of a, b",
  );
});
