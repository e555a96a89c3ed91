import { portion } from "../../model/sharing/portion";
import { Allocator } from "./allocator";
import { frameworkTerms, nodeTerms } from "./testing/terms";

const ops = { framework: "b", role: "ops" };

/** Two nodes with 4 cpus each, one cpu of one of them reserved. Everything possible is offered. */
function offering() {
  const allocator = new Allocator();
  const reservations = [{ kind: "static", role: "eng" }] as const;
  const quarter = { cpus: 1, memMiB: 1000 };
  const rest = portion({ cpus: 3, memMiB: 3000 });
  allocator.addNode("n1", nodeTerms([rest, portion({ ...quarter, reservations })]));
  allocator.addNode("n2", nodeTerms([portion({ cpus: 4, memMiB: 4000 })]));
  allocator.addFramework("a", frameworkTerms({ roles: ["eng"] }));
  allocator.addFramework("b", frameworkTerms({ roles: ["ops"] }));
  allocator.setQuota("eng", { guarantee: { cpus: 3 }, limit: {} });
  allocator.setQuota("ops", { guarantee: {}, limit: { cpus: 5 } });
  return { allocator, offered: allocator.allocate(0).grants };
}

describe("the outlook", () => {
  it("assumes that all offers were returned, and changes nothing", () => {
    const { allocator, offered } = offering();
    expect(offered.length).toBeGreaterThan(1);
    const before = allocator.outlook(ops, offered);
    expect(allocator.allocate(0).grants).toEqual([]);
    for (const grant of offered) allocator.giveBack(grant, grant.portions);
    expect(before).toEqual(allocator.outlook(ops, []));
    expect(before).toMatchObject({
      nodes: [
        { node: "n1", portions: [{ cpus: 3 }], reservedFor: ["eng"] },
        { node: "n2", portions: [{ cpus: 4 }], reservedFor: [] },
      ],
      underLimits: { cpus: 5 },
      // There are 7 unreserved cpus. Of these, 2 are still guaranteed to eng, which has 1 reserved.
      besideGuarantees: { cpus: 5 },
    });
  });
});
