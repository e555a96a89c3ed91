import type { Portion } from "../../model/sharing/portion";
import { portion } from "../../model/sharing/portion";
import type { ScalarUnits } from "./quantity/scalars";
import { Allocator } from "./allocator";
import { frameworkTerms, nodeTerms } from "./testing/terms";

const spark = { framework: "spark", role: "ops", node: "n1" };

function cluster(resources: Portion, minimum?: readonly ScalarUnits[]): Allocator {
  const allocator = new Allocator();
  allocator.addNode("n1", nodeTerms([resources]));
  allocator.addFramework("spark", frameworkTerms({ roles: ["ops"], gpus: true, minimum }));
  return allocator;
}

describe("the reason why a node with too few resources is not offered", () => {
  it.each([
    [
      "gpus",
      portion({ cpus: 4, memMiB: 4000, gpus: 1 }),
      { cpus: 1, gpus: 2 },
      "has 4 cpus, 4000 MiB of memory and 1 gpus free; 'spark' takes at least 2 gpus",
    ],
    [
      "disk",
      portion({ cpus: 4, memMiB: 4000, ports: [{ begin: 31000, end: 31009 }] }),
      { diskMiB: 100 },
      "has 4 cpus, 4000 MiB of memory, 0 MiB of disk and 10 ports free; 'spark' takes at least 100 MiB of disk",
    ],
    [
      "cpus",
      portion({ memMiB: 4000 }),
      {},
      "has 0 cpus and 4000 MiB of memory free; 'spark' takes at least 0.01 cpus",
    ],
  ])("names the missing resource: %s", (_, resources, minimum, message) => {
    expect(cluster(resources, [minimum]).explain(spark, 0)).toMatchObject({
      rule: "resources",
      message,
    });
  });

  it("gives a full node's amounts as data", () => {
    const allocator = cluster(portion({ cpus: 0.5, memMiB: 4000 }), [{ cpus: 1 }]);
    const { needed, free } = allocator.explain(spark, 0) ?? {};
    expect(needed).toEqual({ cpus: 1 });
    expect(free).toEqual({ cpus: 0.5, memMiB: 4000, diskMiB: 0, gpus: 0 });
  });

  it("names the guarantee that holds resources back, not a limit with room left", () => {
    const allocator = cluster(portion({ cpus: 4, memMiB: 4000 }));
    allocator.setQuota("ops", { guarantee: {}, limit: { cpus: 3 } });
    allocator.setQuota("eng", { guarantee: { cpus: 4 }, limit: {} });
    expect(allocator.explain(spark, 0)).toMatchObject({
      rule: "quota-guarantee",
      message: "the free resources are kept for the guarantee of role 'eng', which lacks 4 cpus",
      roles: ["eng"],
    });
  });

  it("names the limit that leaves too little, even of a role above", () => {
    const allocator = new Allocator();
    allocator.addNode("n1", nodeTerms([portion({ cpus: 4, memMiB: 4000 })]));
    allocator.addFramework("spark", frameworkTerms({ roles: ["eng/web"] }));
    allocator.setQuota("eng/web", { guarantee: {}, limit: { cpus: 3 } });
    allocator.setQuota("eng", { guarantee: {}, limit: { memMiB: 2 } });
    expect(allocator.explain({ ...spark, role: "eng/web" }, 0)).toMatchObject({
      rule: "quota-limit",
      message: "the quota of role 'eng' allows only 2 MiB of memory more",
      free: { memMiB: 2 },
      roles: ["eng"],
    });
  });
});
