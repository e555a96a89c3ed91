import * as fc from "fast-check";
import { someOf } from "../../../test/share";
import { LongList } from "./long-list";
import { rawPairsIn } from "./store/transaction";

function read(text: string, pieceLength: number): LongList {
  const list = new LongList();
  for (let at = 0; at < text.length; at += pieceLength) list.add(text.slice(at, at + pieceLength));
  return list;
}

const forms = {
  listing: (pairs: object[]) => JSON.stringify(pairs),
  transaction: (pairs: object[]) =>
    JSON.stringify({ Results: pairs.map((KV) => ({ KV })), Errors: [{}, {}] }),
  indented: (pairs: object[]) => JSON.stringify(pairs, undefined, 4),
};

test.each(Object.entries(forms))(
  "any pieces of a %s answer give its pairs",
  async (_name, write) => {
    const Key = fc.string({ unit: fc.constantFrom("},{", '"', "\\", "[", "]", "a") });
    await fc.assert(
      fc.property(
        fc.array(fc.record({ Key })),
        fc.integer({ min: 1, max: 90 }),
        (pairs, length) => {
          const { text, parsed } = read(write(pairs), length);
          expect(rawPairsIn({ status: 200, index: 1, text, parsed })).toEqual(pairs);
        },
      ),
      { numRuns: someOf(2000) },
    );
  },
);

test.each([forms.listing, forms.transaction])("little is left to parse at the end", (write) => {
  const text = write(Array.from({ length: 100_000 }, (_, index) => ({ Key: `job-${index}` })));
  expect(read(text, 65_536).text.length).toBeLessThan(70_000);
});

test("an answer that is cut short is no shorter list", () => {
  const { text, parsed } = read('[{"Key":"a"},{"Key":"b"}', 20);
  expect(() => rawPairsIn({ status: 200, index: 1, text, parsed })).toThrow("not JSON");
});
