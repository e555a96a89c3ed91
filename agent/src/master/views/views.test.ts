import { frameworkInfo, KernelBench } from "../../../test/benches/kernel-bench";
import { offerViews } from "./views";

it("lists the open offers with their framework, resources and calendar times", () => {
  const bench = new KernelBench(["n1"], { n1: "alive" }, []);
  bench.attach("n1").subscribe("f", frameworkInfo({ roles: ["eng"] }));
  const madeAtMs = bench.nowMs;
  bench.pass(4000);
  const views = (): ReturnType<typeof offerViews> =>
    offerViews(bench.kernel, { nowMs: bench.nowMs, wallMs: 1e12 + bench.nowMs });
  const [offer] = [...(bench.kernel.frameworks().get("f")?.offers ?? [])];
  expect(views()).toMatchObject([
    {
      id: offer,
      framework: "f",
      role: "eng",
      node: "n1",
      resources: { cpus: 4 },
      sinceMs: 1e12 + madeAtMs,
      untilMs: 1e12 + madeAtMs + 30_000,
    },
  ]);
  bench.call({ kind: "decline", offerIds: [offer ?? ""], refuseMs: 60_000 }, "f");
  expect(views()).toEqual([]);
});
