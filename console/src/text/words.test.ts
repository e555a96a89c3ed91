import { sentence } from "./words";

it.each([
  ["it is lost", "It is lost."],
  ["n1 is lost", "n1 is lost."],
  ["ads-web fails", "ads-web fails."],
  ["hooks.example.org answered 500", "hooks.example.org answered 500."],
])("makes a sentence of '%s', and leaves a name as it is", (part, whole) => {
  expect(sentence(part)).toBe(whole);
});

it("gives a time in the reader's zone, except in a command", () => {
  const time = new Date(2026, 2, 1, 14, 5, 9).toISOString();
  expect(sentence(`it failed at ${time}: see 'covey logs --since ${time}'`)).toBe(
    `It failed at 1 Mar 2026, 14:05:09: see 'covey logs --since ${time}'.`,
  );
});
