import { textPattern } from "./text-pattern";

it("matches the whole text, not a part of it", () => {
  const matches = textPattern("rack-[0-9]+");
  expect(["rack-12", "rack-", "a rack-12"].map(matches)).toEqual([true, false, false]);
});

it("takes no longer for a text that others need ages for", () => {
  expect(textPattern("(a*)*b")("a".repeat(5000))).toBe(false);
});

it.each([
  ["a".repeat(1001), "it has 1001 characters, but at most 1000 are allowed"],
  ["(a{9}){99}", /it takes \d+ steps, but at most 100 are allowed/],
  ["(?=a)", /./],
])("refuses %s", (regex, why) => {
  expect(() => textPattern(regex)).toThrow(why);
});
