import type { Breach } from "../../contract/what-if";
import { verdict } from "./survival";

const breaches = (...names: string[]) => ({
  breaches: names.map((name): Breach => ({
    kind: "service",
    name,
    nodes: ["n1"],
    outcome: "down",
    reason: "why",
  })),
});

test("a verdict tells new risks from standing and ended ones", () => {
  expect(verdict(breaches("old", "mended"), breaches("old", "new"))).toEqual([
    expect.stringMatching(/^after this change, service 'new' would not survive the death of n1/),
    "as before, a server's death would stop service 'old'.",
    "this change ends the risk for service 'mended'.",
  ]);
});

test("a cluster that cannot be judged is not said to survive", () => {
  expect(verdict(breaches("old"), { breaches: [], unjudged: "n1 is away" })).toEqual([
    "no verdict: n1 is away.",
  ]);
});

test("a verdict names what survives only by a command", () => {
  expect(verdict(breaches(), { breaches: [], waiting: breaches("db").breaches })).toContain(
    "if n1 dies, service 'db' is down until you run a command, which 'covey what-if' names.",
  );
});
