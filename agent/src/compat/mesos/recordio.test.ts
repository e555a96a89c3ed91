import * as fc from "fast-check";
import { frame, RecordReader } from "./recordio";

it.each([
  ["", "0\n"],
  ["{}", "2\n{}"],
  ["é\n", "3\né\n"],
])("frames %j by its length in bytes", (record, framed) => {
  expect(frame(Buffer.from(record)).toString("utf8")).toBe(framed);
});

describe("a stream of records", () => {
  it("is the same however it is cut", async () => {
    const chunks = fc.array(fc.integer({ min: 1, max: 12 }), { minLength: 1 });
    const records = fc.array(fc.string({ unit: "binary" }));
    await fc.assert(
      fc.property(records, chunks, (texts, sizes) => {
        const whole = Buffer.concat(texts.map((text) => frame(Buffer.from(text))));
        const reader = new RecordReader();
        const heard: string[] = [];
        for (let at = 0, turn = 0; at < whole.length; turn++) {
          const size = sizes[turn % sizes.length] ?? 1;
          for (const record of reader.take(whole.subarray(at, at + size)))
            heard.push(String(record));
          at += size;
        }
        expect(heard).toEqual(texts.map((text) => String(Buffer.from(text))));
      }),
    );
  });

  it.each(["<html>", "99999999999\n", "-1\nx", "70000000\n"])("is refused as none: %j", (text) => {
    expect(() => new RecordReader().take(Buffer.from(text))).toThrow("not RecordIO");
  });
});
