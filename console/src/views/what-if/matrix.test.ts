import type { Effect, Thing } from "../../contract";
import { effectStanding, rowsOf } from "./matrix";

const [idle, web, files]: Thing[] = [
  { kind: "service", name: "idle" },
  { kind: "service", name: "web" },
  { kind: "volume", name: "web" },
];

it("has a row for each thing, the worst first, and tells a volume from its namesake", () => {
  const on = (thing: Thing | undefined, more: Partial<Effect>) => ({ ...thing, ...more }) as Effect;
  const rows = rowsOf({
    things: [idle, web, files] as Thing[],
    away: [],
    scenarios: [
      { nodes: ["n1"], effects: [on(web, { outcome: "down" })] },
      { nodes: ["n2"], effects: [on(files, { outcome: "stays-up", breaksPromise: true })] },
    ],
  });
  const cells = rows.map(({ thing, effects }) => [
    thing,
    ...["n1", "n2"].map((node) => effectStanding(effects.get(node)).tone),
  ]);
  expect(cells).toEqual([
    [files, "good", "bad"],
    [web, "warn", "good"],
    [idle, "good", "good"],
  ]);
});
