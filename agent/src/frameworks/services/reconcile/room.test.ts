import { DeployBench } from "../../../../test/benches/deploy-bench";
import type { ServiceSpec } from "../../../model/service";

let bench: DeployBench;

describe("an exclusive instance on a draining node", () => {
  const only = { instances: 1, exclusive: true };
  let before: string[];

  beforeEach(async () => {
    bench = await DeployBench.with("n1", "n2");
    await bench.cluster.lose("n2");
    await bench.deploy(only);
    before = bench.cluster.tasks();
    await bench.cluster.settled(bench.cluster.control.drain("n1", 25_000));
    await bench.pass(15_000);
  });

  it("runs until the deadline if no other node can take it, and says so", async () => {
    expect(bench.cluster.tasks()).toEqual(before);
    expect(bench.view().problem).toMatch(/stays on node 'n1' until the drain's deadline, because/);
    await bench.pass(15_000);
    expect(bench.cluster.tasks()).toEqual([]);
  });

  it("moves as soon as a node has room", async () => {
    await bench.cluster.find("n2");
    await bench.pass(2000);
    expect(bench.cluster.tasks().flatMap((task) => bench.cluster.nodesOf(task))).toEqual(["n2"]);
    expect(bench.view().problem).toBeUndefined();
  });
});

describe("services that want each other's fixed ports", () => {
  const at = (name: string, port: number, more: Partial<ServiceSpec> = {}) =>
    bench.deploy({
      name,
      instances: 1,
      ports: [{ name: "http", containerPort: 80, hostPort: 31_000 + port, protocol: "tcp" }],
      ...more,
    });
  const ports = () =>
    [...bench.cluster.agent("n1").tasks.values()]
      .map(({ spec }) => `${spec.catalogName ?? ""} ${(spec.ports[0]?.hostPort ?? 0) - 31_000}`)
      .sort();

  beforeEach(async () => {
    bench = await DeployBench.with("n1");
    for (const [port, name] of ["a", "b", "c"].entries()) await at(name, port);
    await bench.pass(15_000);
  });

  it("swap them", async () => {
    await at("a", 1);
    await at("b", 0);
    await bench.pass(10_000);
    expect(ports()).toEqual(["a 1", "b 0", "c 2"]);
  });

  it("pass them round", async () => {
    for (const [port, name] of ["c", "a", "b"].entries()) await at(name, port);
    await bench.pass(10_000);
    expect(ports()).toEqual(["a 1", "b 2", "c 0"]);
  });

  it.each([
    ["the other one waits for a port that stays taken", 2, {}],
    ["the other one would not fit anyway", 0, { cpus: 64 }],
  ])("keep their instances if %s", async (_, port, more) => {
    const before = bench.cluster.tasks();
    await at("a", 1);
    await at("b", port, more);
    await bench.pass(30_000);
    expect(bench.cluster.tasks()).toEqual(before);
  });
});
