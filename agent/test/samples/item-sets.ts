import * as fc from "fast-check";
import type { ItemSet } from "../../src/model/sharing/item-set";
import { normaliseSets } from "../../src/model/sharing/item-set";

/** In the model's form. Names and items are few, so that two values often overlap. */
export const itemSets: fc.Arbitrary<readonly ItemSet[]> = fc
  .array(
    fc.record({
      name: fc.constantFrom("licences", "slots", "constructor", "__proto__"),
      items: fc.array(fc.constantFrom("a", "b", "c", "d"), { maxLength: 4 }),
    }),
    { maxLength: 4 },
  )
  .map(normaliseSets);
