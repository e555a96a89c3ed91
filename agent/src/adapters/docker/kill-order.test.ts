import { oomScoreAdjOf } from "./kill-order";

type Spec = Parameters<typeof oomScoreAdjOf>[0];

const usual: Spec = { memMiB: 64, memLimitMiB: 1024 };
const volumes = [{ volume: "db", target: "/data" }];

describe.each([2048, 4096, 16_384, 65_536])("the kernel of a machine with %i MiB", (machineMiB) => {
  /** `oom_badness` of mm/oom_kill.c. */
  const badness = (spec: Spec, usedMiB: number): number =>
    usedMiB + (oomScoreAdjOf(spec, machineMiB) * machineMiB) / 1000;

  it("kills a process beyond its share before a larger one within its share", () => {
    expect(badness(usual, 300)).toBeGreaterThan(badness({ ...usual, memMiB: 768 }, 700));
  });

  it("kills a small process of an app before a database that fills its share", () => {
    expect(badness(usual, 20)).toBeGreaterThan(badness({ ...usual, memMiB: 512, volumes }, 510));
    expect(badness(usual, 20)).toBeGreaterThan(badness({ memMiB: 1024, volumes }, 1020));
  });

  it("kills any task before an agent or a Consul of 200 MiB", () => {
    for (const spec of [usual, { memMiB: 16 }, { memMiB: 512, memLimitMiB: 1024, volumes }])
      expect(badness(spec, 10)).toBeGreaterThan(200);
  });
});

it("stays in the range that needs no capability", () => {
  expect(oomScoreAdjOf({ memMiB: 8192, memLimitMiB: 9000 }, 1024)).toBe(1);
  expect(oomScoreAdjOf({ memMiB: 4, memLimitMiB: 1024 }, 1_000_000)).toBe(999);
});
