import { problemTable } from "../../../../agent/src/contract/problem-table";
import type { StandingProblem } from "../../contract";
import { pageOfProblem, problemStanding, standingsOf } from "./standing";

const all = Object.entries(problemTable).flatMap(([kind, causes]) =>
  Object.keys(causes).map((cause) => [kind, cause] as [StandingProblem["kind"], string]),
);
const well = { tone: "good", label: "Running", summary: "all is well" } as const;
const problem = (cause: string, more: Partial<StandingProblem> = {}): StandingProblem => {
  return { kind: "service", name: "x", cause, severity: "warning", message: "it hurts", ...more };
};
const labels = (...given: Parameters<typeof standingsOf>) =>
  standingsOf(...given).map(({ label }) => label);

it.each(all)(
  "the problem %s/%s takes the place of a green state, and has a page",
  (kind, cause) => {
    const one = problem(cause, { kind });
    expect(standingsOf(well, [one])).toEqual([
      { tone: "warn", label: expect.stringMatching(/^[A-Z]/) as string, summary: "it hurts" },
    ]);
    expect(pageOfProblem(one)).toMatch(new RegExp(`^/console/(${kind}s/x|problems|what-if)$`));
  },
);

it("lets no problem hide another, and puts an error first", () => {
  const problems = [problem("backup-old"), problem("drill-fails", { severity: "error" })];
  expect(labels(well, problems)).toEqual(["Drill fails", "Backup old"]);
});

it("leads with the problem that is the thing's state", () => {
  const problems = [problem("certificate"), problem("failing")];
  expect(labels({ ...well, tone: "bad", label: "Failing" }, problems)[0]).toBe("Failing");
});

it("keeps a state that says something else, and drops one that says the same", () => {
  const deploying = { tone: "busy", label: "Deploying", summary: "it starts" } as const;
  expect(labels(deploying, [problem("short")])).toEqual(["Short", "Deploying"]);
  expect(labels(deploying, [problem("not-ready", { message: "it starts" })])).toEqual([
    "Not ready",
  ]);
  expect(labels({ ...deploying, label: "No place" }, [problem("no-place")])).toEqual(["No place"]);
});

it("spells a cause as people do", () => {
  expect(problemStanding(problem("self-test-dns")).label).toBe("Self-test DNS");
});
