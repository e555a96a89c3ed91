import type { VolumeView } from "@covey/agent/contract";
import type { ClusterNow } from "../plan/record";
import { harmOf, type Move } from "./refuse-move";

const members: ClusterNow["members"] = [
  { name: "node-1", address: "10.0.0.1", status: "dead" },
  { name: "node-2", address: "10.0.0.2", status: "alive" },
  { name: "node-3", address: "10.0.0.3", status: "alive" },
];

function harm(number: number, change: Partial<Move>, volumes: readonly VolumeView[] = []): string {
  const [node, from] = [`node-${number}`, `10.0.0.${number}`];
  const found = harmOf({ node, from, to: from, renamed: node, ...change }, { members, volumes });
  return found ? `${found.summary}: ${found.detail}` : "";
}

describe("a plan that reinstalls a node", () => {
  it.each([1, 2])("is refused if node-%d would take the machine of the next in its list", (n) => {
    expect(harm(n, { to: `10.0.0.${n + 1}` })).toMatch(
      new RegExp(`'node-${n}' would move to the machine of node 'node-${n + 1}'.*addNodes`),
    );
  });

  it("may give a node a new machine, or that of a dead node", () => {
    expect(harm(2, { to: "10.0.0.9" })).toBe("");
    expect(harm(2, { to: "10.0.0.1" })).toBe("");
  });
});
