import { UNKNOWN } from "../../plugin";
import { PlanRecord } from "../plan/record";
import { plannedOf } from "../replacements/planned";
import { ofUnlikeNodes } from "./unlike-nodes";

const server = { firewall: {}, encryption: {} };
const open = { firewall: null, encryption: null };

/** @returns what the plan says of the last node */
function findings(clusters: string[], ...nodes: object[]): string {
  const record = new PlanRecord();
  const declare = (type: string, model: Record<string, unknown>) => {
    const one = { ...plannedOf(type, model), prior: undefined };
    record.declare(one);
    return one;
  };
  for (const name of clusters) declare("covey_cluster", { name, access_key: UNKNOWN });
  const all = nodes.map((node, index) =>
    declare("covey_node", { name: `n${index}`, cluster: UNKNOWN, ...node }),
  );
  return ofUnlikeNodes(all.at(-1)!, record)[0]?.detail ?? "";
}

it("refuses nodes that differ, in either order, with the line that makes them alike", () => {
  expect(findings(["prod"], server, open)).toContain(`'without = ["firewall"]'`);
  expect(findings(["prod"], open, server)).toContain(`'without = ["firewall"]'`);
  expect(findings(["prod"], server, { ...server, encryption: null })).toContain(`["encryption"]`);
  expect(findings(["prod"], open, open)).toBe("");
});

it("does not judge what it cannot know yet", () => {
  expect(findings(["prod", "test"], server, open)).toBe("");
  expect(findings(["prod"], { firewall: UNKNOWN, encryption: UNKNOWN }, open)).toBe("");
});
