import { serviceSpec } from "../../../../test/samples/specs";
import type { ServiceSpec } from "../../../model/service";
import {
  afterAutomaticRollback,
  afterManualRollback,
  definitionFrom,
  fallbackOf,
  formerOf,
  needsJob,
  type Past,
  rollbackTargetOf,
  withImageOf,
} from "./way-back";

const web = (changes: Partial<ServiceSpec> = {}) => serviceSpec("web", changes);
const imageBuild = { ids: ["sha256:1"], digest: undefined, atMs: 0 };

/** `story` has the versions, the newest first, each with its state: "c:current b:bad a:good". */
function pastOf(story: string, lastGood?: string): Past {
  const history = story.split(" ").map((one) => {
    const [version, state] = one.split(":");
    return { version, state } as Past["history"][number];
  });
  return { history, lastGood };
}

it.each([
  [{}, "a", "a"],
  [{}, "c", undefined],
  [{}, undefined, undefined],
  [{ rollback: false }, "a", undefined],
])("version c with %j and the good version %s falls back to %s", (changes, good, expected) => {
  expect(fallbackOf(web(changes), "c", good)).toBe(expected);
});

it.each([
  ["c:current b:replaced a:good", "a", "a"],
  ["c:current b:replaced a:replaced", "c", "b"],
  ["c:current b:bad c:good a:replaced", "c", "a"],
  ["c:current b:replaced", undefined, "b"],
  ["c:current b:bad", "c", undefined],
])("after '%s' with the good version %s, a person goes back to %s", (story, good, expected) => {
  const spec = web({ version: "c", rollback: false });
  expect(rollbackTargetOf(spec, pastOf(story, good))).toBe(expected);
});

it.each([
  ["c:current a:good", undefined, "a"],
  ["c:current b:bad a:good", undefined, "a"],
  ["c:current b:replaced a:good", undefined, undefined],
  ["c:current b:replaced a:good", { canary: 1, promote: "manual" } as const, "a"],
])("after '%s' with the update %j, the version that serves is %s", (story, update, expected) => {
  const spec = web({ version: "c", rollback: false, update });
  expect(formerOf(spec, pastOf(story, "a"))).toBe(expected);
});

it.each([
  ["a new version", {}, true],
  ["a new version without instances", { hasInstances: false }, true],
  ["the good version that a deploy brings back", { isLastGood: true }, true],
  [
    "the good version that has lost its instances",
    { isLastGood: true, hasInstances: false },
    false,
  ],
  [
    "the good version after an automatic rollback",
    { isLastGood: true, isRolledBackTo: true },
    false,
  ],
  ["any version after a person's rollback", { skipsJob: true }, false],
])("the job before an update, for %s", (_, facts, isNeeded) => {
  const usual = { isLastGood: false, skipsJob: false, isRolledBackTo: false, hasInstances: true };
  expect(needsJob({ ...usual, ...facts })).toBe(isNeeded);
});

it("only a program with the good version's containers gets its image", () => {
  const good = web({ imageBuild });
  expect(withImageOf(good, web({ instances: 3 }))).toEqual(web({ instances: 3, imageBuild }));
  expect(withImageOf(good, web({ image: "web:2" }))).toEqual(web({ image: "web:2" }));
});

it("an earlier definition has the history's instances and the good record's image", () => {
  const good = web({ instances: 2, imageBuild });
  expect(definitionFrom(web({ instances: 0 }), good)).toEqual(web({ instances: 0, imageBuild }));
  expect(definitionFrom(undefined, good)).toEqual(good);
});

it("a person's rollback keeps the number of instances, unless the earlier version cannot have it", () => {
  const present = web({ image: "web:2", instances: 5 });
  const after = (target: ServiceSpec) => afterManualRollback(present, target, new Set());
  expect(after(web())).toMatchObject({ image: "web:1", instances: 5 });
  expect(after(web({ exclusive: true }))).toMatchObject({ image: "web:1", instances: 1 });
});

describe("after a new password", () => {
  function client(image: string, password: string): ServiceSpec {
    const value = `postgres://shop:${password}@url.uses.internal/shop`;
    return web({ image, provision: { secrets: [{ name: "URL", value, digest: value }] } });
  }
  const [good, live] = [client("web:1", "old"), new Set(["new"])];

  it.each([afterManualRollback, afterAutomaticRollback])("%p keeps that password", (after) => {
    expect(after(client("web:2", "new"), good, live)).toEqual(client("web:1", "new"));
  });

  it("and no other change, a person cannot go back, but a failure takes the password back", () => {
    expect(afterManualRollback(client("web:1", "new"), good, live)).toBeUndefined();
    expect(afterAutomaticRollback(client("web:1", "new"), good, live)).toBe(good);
  });
});
