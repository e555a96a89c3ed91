import { aService } from "./a-service";

it.each([
  ["enforce", "bridge", true],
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
