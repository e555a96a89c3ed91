import * as fc from "fast-check";
import { nameSchema } from "../../contract/index";
import { labelOf } from "./name";

test.each([
  ["shop", "shop"],
  ["My Shop (copy)", "my-shop-copy"],
  ["café_3000", "cafe-3000"],
  ["2024", "cluster-2024"],
  ["日本", "cluster"],
  ["", "cluster"],
])("%j is called %s", (folder, expected) => {
  expect(labelOf(folder)).toBe(expected);
});

test("whatever a folder is called, a cluster may be called that", async () => {
  await fc.assert(
    fc.property(fc.string({ unit: "grapheme", maxLength: 80 }), (folder) => {
      expect(nameSchema.safeParse(labelOf(folder)).success).toBe(true);
    }),
  );
});
