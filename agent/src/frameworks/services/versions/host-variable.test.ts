import { DeployBench } from "../../../../test/benches/deploy-bench";
import { nodeInfo, serviceSpec } from "../../../../test/samples/specs";

let bench: DeployBench;
const web = serviceSpec("web", {
  instances: 1,
  constraints: [{ attribute: "node", operator: "CLUSTER", value: "n1" }],
});

/** `HOST` of the only instance, as the master has set it. */
const hostVariable = () =>
  [...bench.cluster.agents.values()].flatMap(({ tasks }) =>
    [...tasks.values()].map(({ spec }) => spec.env["HOST"]),
  );

/** A master of this version begins, on a store that an earlier version has left. */
async function upgradeFrom(version: "0.1.0" | "0.2.0"): Promise<void> {
  bench = await DeployBench.with("n1", "n2");
  await bench.deploy(web);
  const { store, clock } = bench.cluster;
  store.records.delete("services/host-variable");
  for (const key of store.records.keys())
    if (version === "0.1.0" && key.startsWith("services/history/")) store.records.delete(key);
  await bench.cluster.changeMaster();
  await clock.advanceSettled(15_000);
}

describe("a service behind a bridge", () => {
  it("that 0.1.0 stored keeps HOST after a crash and an update, and is not restarted for it", async () => {
    await upgradeFrom("0.1.0");
    expect(hostVariable()).toEqual([undefined]);
    const { version } = bench.view();
    expect((await bench.deploy(web)).version).toBe(version);
    await bench.crash(version, 1);
    expect(hostVariable()).toEqual([nodeInfo("n1").address]);
    await bench.deploy({ ...web, image: "web:2" });
    await bench.pass(5000);
    expect(hostVariable()).toEqual([nodeInfo("n1").address]);
    await bench.deploy({ ...web, env: { HOST: "0.0.0.0" } });
    await bench.pass(5000);
    expect(hostVariable()).toEqual(["0.0.0.0"]);
  });

  it("can be deployed where the store refuses records", async () => {
    bench = await DeployBench.with("n1", "n2");
    bench.cluster.store.withoutRecords = "Permission denied";
    await bench.cluster.changeMaster();
    await bench.deploy(web);
    expect(hostVariable()).toEqual([undefined]);
  });

  it("that 0.2.0 stored does not get HOST", async () => {
    await upgradeFrom("0.2.0");
    await bench.crash(bench.view().version, 1);
    expect(hostVariable()).toEqual([undefined]);
  });
});
