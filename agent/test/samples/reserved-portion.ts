import * as fc from "fast-check";
import type { Portion } from "../../src/model/sharing/portion";
import { portion } from "../../src/model/sharing/portion";
import { itemSets } from "./item-sets";

const text = fc.string();
const amount = fc.double({ min: 0, max: 1e9, noNaN: true }).map(Math.abs);
const port = fc.integer({ min: 1, max: 65_535 });

/** Portions of every shape, for tests of their encoding. */
export const reservedPortion: fc.Arbitrary<Portion> = fc
  .record({
    reservations: fc.array(
      fc.record(
        {
          kind: fc.constantFrom("static" as const, "dynamic" as const),
          role: text,
          principal: text,
          labels: fc.array(fc.record({ key: text, value: text }, { noNullPrototype: true }), {
            minLength: 1,
            maxLength: 2,
          }),
        },
        { requiredKeys: ["kind", "role"], noNullPrototype: true },
      ),
      { maxLength: 3 },
    ),
    volume: fc.option(
      fc.record(
        { id: text, path: text, principal: text, readOnly: fc.boolean(), directory: text },
        { requiredKeys: ["id", "path"], noNullPrototype: true },
      ),
      { nil: undefined },
    ),
    cpus: amount,
    memMiB: amount,
    diskMiB: amount,
    gpus: amount,
    ports: fc.array(fc.record({ begin: port, end: port }, { noNullPrototype: true }), {
      maxLength: 2,
    }),
    sets: itemSets,
  })
  .map(portion);
