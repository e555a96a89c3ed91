/** An old instance may finish its requests for minutes before its successor can start. */
import { DeployBench } from "../../../../../test/benches/deploy-bench";
import type { ServiceSpec } from "../../../../model/service";

const port = { name: "http", containerPort: 80, protocol: "tcp" } as const;
const fixed = { ports: [{ ...port, hostPort: 31_000 }] };

it.each<[string, Partial<ServiceSpec>]>([
  ["is exclusive", { exclusive: true, ports: [port] }],
  ["has a fixed port", fixed],
  ["has a fixed port on every node", { ...fixed, everywhere: true }],
])("the update of a service that %s waits for that, and serves meanwhile", async (_, more) => {
  const bench = await DeployBench.with("n1");
  const spec = { instances: 1, killGraceMs: 30_000, ...more };
  await bench.deploy(spec);
  await bench.pass(15_000);
  const [old = ""] = bench.cluster.tasks();
  const agent = bench.cluster.agent("n1");
  agent.deaf = true;
  const { version } = await bench.deploy({ ...spec, image: "web:2" });
  for (let second = 0; second < 150; second += 5) {
    await bench.pass(5000);
    expect([second, bench.view()]).toMatchObject([second, { version, phase: "deploying" }]);
  }
  expect(bench.cluster.tasks()).toEqual([old]);
  agent.deaf = false;
  await bench.cluster.end(old, "TASK_KILLED", "replaced");
  await bench.pass(15_000);
  expect(bench.view()).toMatchObject({ version, phase: "running" });
});
