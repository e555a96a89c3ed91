import * as fc from "fast-check";
import { decideGarbage } from "./garbage";
import type { EndedContainer, GarbageRules, GarbageView, SpareImage } from "./garbage";

const hourMs = 3_600_000;
const nowMs = 1000 * hourMs;
const rules: GarbageRules = {
  endedForMs: 24 * hourMs,
  endedPerService: 2,
  endedAtMost: 3,
  imageUnusedForMs: 168 * hourMs,
  diskHighPercent: 85,
  diskLowPercent: 80,
  leastAgeMs: 120_000,
};
const roomy = { usedBytes: 10, totalBytes: 100 };
const full = { usedBytes: 90, totalBytes: 100 };

function ended(id: string, hoursAgo: number, owner = "web"): EndedContainer {
  return { id, taskId: id, owner, endedAtMs: nowMs - hoursAgo * hourMs };
}

/** A container of a framework without services. */
function job(id: string, hoursAgo: number): EndedContainer {
  return { ...ended(id, hoursAgo), owner: undefined };
}

function spare(image: string, hoursAgo: number, more: Partial<SpareImage> = {}): SpareImage {
  const usedAtMs = nowMs - hoursAgo * hourMs;
  return { image, id: image, bytes: 6, needed: false, usedAtMs, ...more };
}

function removed(view: Partial<GarbageView>): string[] {
  const found = decideGarbage({ ended: [], images: [], disk: roomy, ...view }, rules, nowMs);
  return found.map((one) =>
    one.kind === "image" ? `${one.image.id}: ${one.reason}` : `${one.container.id}: ${one.reason}`,
  );
}

describe("ended containers", () => {
  it("are kept for a while, the most recent ones of each service and node", () => {
    expect(removed({ ended: [ended("a", 1), ended("b", 2)] })).toEqual([]);
    expect(removed({ ended: [ended("old", 25)] })).toEqual(["old: it ended long ago"]);
    expect(removed({ ended: [ended("c", 3), ended("a", 1), ended("b", 2)] })).toEqual([
      "c: 2 later ones of web are kept",
    ]);
    const ofFour = ["a", "b", "c", "d"].map((name, index) => ended(name, index + 1, name));
    expect(removed({ ended: ofFour })).toEqual(["d: 3 later ones are kept on this node"]);
  });

  it("without a service are not limited by their framework", () => {
    const jobs = ["a", "b", "c"].map((name) => job(name, 1));
    expect(removed({ ended: jobs })).toEqual([]);
    expect(removed({ ended: [...jobs, job("d", 25)] })).toEqual(["d: it ended long ago"]);
  });

  it("are removed from a full disk before any image, but not at once", () => {
    const images = [spare("unused", 5)];
    expect(removed({ ended: [ended("new", 0), ended("a", 1)], images, disk: full })).toEqual([
      "a: the disk is 90 % full",
    ]);
  });
});

describe("images", () => {
  it("are removed after a week without use", () => {
    expect(removed({ images: [spare("week", 168), spare("day", 24)] })).toEqual([
      "week: it has not been needed for a long time",
    ]);
  });

  it("are removed from a full disk until there is room, the longest unused first", () => {
    const images = [spare("a", 1), spare("c", 3), spare("b", 2), spare("new", 0)];
    expect(removed({ images, disk: full })).toEqual([
      "c: the disk is 90 % full",
      "b: the disk is 90 % full",
    ]);
    expect(removed({ images, disk: undefined })).toEqual([]);
  });

  it("stay if they are on another disk than the full one", () => {
    const images = [spare("a", 1), spare("elsewhere", 3, { isElsewhere: true }), spare("b", 2)];
    expect(removed({ images, disk: full })).toEqual([
      "b: the disk is 90 % full",
      "a: the disk is 90 % full",
    ]);
    const old = spare("old", 200, { isElsewhere: true });
    expect(removed({ images: [old, spare("a", 1), spare("b", 2)], disk: full })).toEqual([
      "old: it has not been needed for a long time",
      "b: the disk is 90 % full",
      "a: the disk is 90 % full",
    ]);
  });
});

const anyView: fc.Arbitrary<GarbageView> = fc.record({
  ended: fc.uniqueArray(
    fc.record({
      id: fc.nat(99).map(String),
      taskId: fc.constant("t"),
      owner: fc.constantFrom("web", "api", "jobs"),
      endedAtMs: fc.integer({ min: nowMs - 48 * hourMs, max: nowMs + hourMs }),
    }),
    { selector: ({ id }) => id, maxLength: 12 },
  ),
  images: fc.uniqueArray(
    fc.record({
      image: fc.constantFrom("web:1", "web:2", "api:1"),
      id: fc.nat(99).map(String),
      bytes: fc.nat(50),
      needed: fc.boolean(),
      usedAtMs: fc.integer({ min: nowMs - 400 * hourMs, max: nowMs + hourMs }),
    }),
    { selector: ({ id }) => id, maxLength: 12 },
  ),
  disk: fc.option(fc.record({ usedBytes: fc.nat(100), totalBytes: fc.constant(100) }), {
    nil: undefined,
  }),
});

test("nothing needed is ever removed, nothing recent is removed for space, and the limits hold", async () => {
  await fc.assert(
    fc.property(anyView, (view) => {
      const removals = decideGarbage(view, rules, nowMs);
      const images = removals.flatMap((one) => (one.kind === "image" ? [one.image] : []));
      const containers = removals.flatMap((one) => (one.kind === "image" ? [] : [one.container]));
      for (const { needed, usedAtMs } of images)
        expect(needed || nowMs - usedAtMs < rules.leastAgeMs).toBe(false);
      const kept = view.ended.filter((one) => !containers.includes(one));
      expect(kept.length).toBeLessThanOrEqual(rules.endedAtMost);
      for (const owner of ["web", "api", "jobs"])
        expect(kept.filter((one) => one.owner === owner).length).toBeLessThanOrEqual(2);
    }),
  );
});
