import { Summary } from "./summary";

test("TODOs come first, and owners of the same remark share a line", () => {
  const summary = new Summary();
  summary.add("tty: no effect", "TODO list");
  summary.add("TODO port: unknown", "a");
  summary.add("TODO pod is left out");
  summary.add("TODO port: unknown", "b");
  summary.add("TODO port: unknown", "a");
  expect(summary.lines()).toEqual([
    "TODO a, b: port: unknown",
    "TODO pod is left out",
    "TODO list: tty: no effect",
  ]);
});
