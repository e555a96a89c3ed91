import * as fc from "fast-check";
import { labelsOfTags, taskLabels, tagsOf } from "./task-labels";

it("carries every tag through a task's labels, whatever is in it", async () => {
  const tag = fc.oneof(
    fc.string({ minLength: 1 }),
    fc.constantFrom("v2", "traefik.enable=true", "a,b", '["a"]'),
  );
  await fc.assert(
    fc.property(fc.array(tag), (tags) => {
      expect(tagsOf(labelsOfTags(tags)).sort()).toEqual([...tags].sort());
    }),
  );
});

it("reads labels that somebody else wrote", () => {
  expect(tagsOf({ [taskLabels.tags]: "a,,b", [taskLabels.commaTags]: "no JSON" })).toEqual([
    "a",
    "b",
  ]);
  expect(tagsOf({})).toEqual([]);
});
