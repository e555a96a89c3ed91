import { synthesized } from "../test/synthesized";
import { Host, Size } from "./index";

it("gives each node the cluster's logs, of which a node may replace a part", () => {
  const driver = { name: "syslog", options: { tag: "{{.Name}}" } };
  const find = synthesized(
    (cluster) => cluster.addNode("b", Host.local(), { logs: { budget: "64MiB" } }),
    { logs: { budget: Size.gibibytes(2), driver } },
  );
  expect(find("node", "a")["logs"]).toEqual({ budget_mib: 2048, driver });
  expect(find("node", "b")["logs"]).toEqual({ budget_mib: 64, driver });
});

it("writes nothing for a program without logs", () => {
  expect(synthesized(() => undefined)("node", "a")).not.toHaveProperty("logs");
});
