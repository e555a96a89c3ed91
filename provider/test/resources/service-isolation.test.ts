import { aService } from "./a-service";

it.each([
  ["enforce", "bridge", true],
  ["scopes", "bridge", true],
  ["report", "bridge", true],
  ["enforce", "cluster", false],
  ["enforce", "host", false],
  ["off", "bridge", false],
  [undefined, "bridge", false],
])("with isolation %s, a second stack's new service on %s is warned of: %s", async (...row) => {
  const [isolation, network, isWarned] = row;
  const { cluster, config, terraform } = await aService();
  cluster.status = { network: isolation && { isolation } };
  try {
    const { diagnostics } = await terraform.plan({ ...config, ports: null, health: null, network });
    expect(diagnostics.map(({ summary }) => summary).filter((one) => /isolated/.test(one))).toEqual(
      isWarned ? ["A new service is not isolated"] : [],
    );
  } finally {
    await cluster.close();
  }
});

it("does not warn of a part of a data system, whose network nobody can choose", async () => {
  const { cluster, config, terraform } = await aService();
  cluster.status = { network: { isolation: "scopes" } };
  try {
    const part = { ...config, network: "bridge", program_digest: "0123456789ab" };
    const { diagnostics } = await terraform.plan(part);
    expect(diagnostics).toEqual([]);
  } finally {
    await cluster.close();
  }
});

it("asks for the cluster's isolation once for all new services of a plan", async () => {
  const { cluster, config, terraform } = await aService();
  try {
    for (const name of ["a", "b", "c"]) await terraform.plan({ ...config, name });
    expect(cluster.requests.filter((one) => one === "GET /v1/status")).toHaveLength(1);
  } finally {
    await cluster.close();
  }
});

it.each([
  [undefined, "blog", true],
  [{ isolation: "off", isEnding: true }, "blog", true],
  [{ isolation: "scopes" }, "blog", false],
  [undefined, null, false],
])("with the network %j, a service of the stack %s is refused: %s", async (...row) => {
  const [network, stack, isRefused] = row;
  const { cluster, config, terraform } = await aService();
  cluster.status = { network };
  try {
    const { diagnostics } = await terraform.plan({ ...config, stack });
    const said = diagnostics.map(({ detail }) => detail).join();
    expect(said.includes("set 'network: false' on this program's ExistingCluster")).toBe(isRefused);
  } finally {
    await cluster.close();
  }
});
