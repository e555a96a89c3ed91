import { alertRuleOf } from "./problem-table";
import { type RaisedProblem, reportedCause } from "./standing-problem";

const about = { kind: "service", name: "web", severity: "error", message: "" } as const;

it("gives a cause without a row the rule of its kind, and its types admit only a reported one", () => {
  const problems: RaisedProblem[] = [
    { ...about, cause: reportedCause("blocks") },
    { ...about, cause: reportedCause("constructor") },
    // @ts-expect-error No kind has this cause.
    { ...about, cause: "unlisted" },
    // @ts-expect-error Only other kinds have this cause.
    { ...about, cause: "lost" },
  ];
  for (const problem of problems)
    expect(alertRuleOf(problem)).toEqual({
      beginsAfterMs: 60_000,
      endsAfterMs: 90_000,
      rediscoveryMs: 360_000,
      messageMost: 500,
      ofLostNode: "maybe",
    });
});

it("has a rule for a kind that only a newer master stores", () => {
  expect(alertRuleOf({ kind: "network", cause: "lost" })).toMatchObject({ endsAfterMs: 30_000 });
});
