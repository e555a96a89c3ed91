import type { Refusal } from "../../model/sharing/scheduler";
import { briefRefusals, explainRefusals } from "./refusals";

const what = { name: "db", cpus: 1, memMiB: 64, unit: "instance", portsWayOut: "" };
const home = { node: "n2", volume: "data", bond: "volume 'data' is on node n2" };
const lost = { node: "n3", rule: "unreachable", message: "the mesh has lost it" };
const elsewhere = { node: "n1", rule: "volume", message: home.bond };
const drained = { node: "n2", rule: "draining", message: "it is being drained" };
const small: Refusal = { node: "n2", rule: "resources", message: "needs 1 cpus", lacks: "cpus" };

it.each<[Refusal, string, string]>([
  [drained, "is being drained", "'covey undrain n2'"],
  [small, "lacks processors (needs 1 cpus)", "'covey volumes move data'"],
  [{ ...lost, node: "n2" }, "is dead or cut off", "Bring n2 back"],
  [{ node: "n2", rule: "port", message: "80 is taken" }, "refuses it (80 is taken)", "on n2"],
])("blames only the node of the volume: %j", (refusal, fault, wayOut) => {
  const refusals = [lost, elsewhere, refusal];
  expect(briefRefusals({ ...what, home }, refusals)).toBe(`${home.bond}, which ${fault}`);
  expect(explainRefusals({ ...what, home }, refusals)).toContain(wayOut);
  expect(explainRefusals({ ...what, home }, refusals)).not.toContain("n3");
});

it("names the member to move, if the volume has several", () => {
  expect(explainRefusals({ ...what, home: { ...home, member: 1 } }, [drained])).toContain(
    "'covey volumes move data --member 1'",
  );
});

it("blames only the node that a constraint names", () => {
  const constraint = { attribute: "node", operator: "CLUSTER", value: "n2" } as const;
  const other = { node: "n1", rule: "constraint", message: "it is not n2", constraint };
  expect(briefRefusals(what, [lost, other, drained])).toBe(
    "its constraints allow only node n2, which is being drained",
  );
});

it("gives the node that comes nearest as the example, and not a lost one", () => {
  expect(briefRefusals(what, [lost, { ...drained, node: "n1" }, small])).toMatch(/On n2: needs/);
  expect(briefRefusals(what, [lost, drained])).toMatch(/On n2: it is being drained/);
});

it("does not blame the node of a volume that is busy", () => {
  const moving = { node: "n2", rule: "volume", message: "volume 'data' is moving" };
  expect(explainRefusals({ ...what, home }, [moving])).toContain("n2: volume 'data' is moving");
});
