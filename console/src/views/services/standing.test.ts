import type { LiveTask, ServiceVersionView, ServiceView, StandingProblem } from "../../contract";
import { furtherProblems, groupByVersion, wayBack, worstStanding } from "./standing";
import { suggestEdits } from "./suggestion";

function entry(version: string, state: string, changed: string[] = []): ServiceVersionView {
  return { version, state, changed } as unknown as ServiceVersionView;
}

describe("the way back", () => {
  it("is the last good version, even if newer ones were only replaced", () => {
    const history = [entry("d", "current"), entry("c", "replaced"), entry("a", "good")];
    expect(wayBack({ version: "d" }, history)).toBe("a");
  });

  it("is neither the present version nor one that was rolled back", () => {
    const history = [entry("a", "current"), entry("b", "bad"), entry("a", "good")];
    expect(wayBack({ version: "a" }, history)).toBeUndefined();
  });
});

it("shows the wanted version last, even while it has no instance", () => {
  const groups = groupByVersion("a", [{ version: "z" }] as LiveTask[]);
  expect(groups.map(({ version, tasks }) => `${version} ${tasks.length}`)).toEqual(["z 1", "a 0"]);
});

it("suspects what a failing version changed in its containers, not a later scaling", () => {
  const service = { spec: { memMiB: 64 }, version: "b", phase: "failing" } as never;
  const history = [
    entry("b", "current", ["instances"]),
    {
      ...entry("b", "replaced", ["memMiB", "env.URL", "update.canary"]),
      replacing: ["memMiB", "env.URL"],
    },
  ];
  expect(suggestEdits(service, { refusals: [], failures: [] }, history)).toEqual({
    review: ["memory", "env.URL"],
  });
});

describe("a standing problem", () => {
  const web = { spec: { name: "web", instances: 1 }, phase: "running" } as ServiceView;
  const problem: StandingProblem = {
    kind: "service",
    name: "web",
    cause: "requests-fail",
    severity: "error",
    message: "half of its requests fail",
  };

  it("outranks the health of its own service only", () => {
    expect(worstStanding(web, [problem])).toMatchObject({ tone: "bad", label: "Requests fail" });
    expect(worstStanding(web, [{ ...problem, kind: "job" }]).label).toBe("Running");
  });

  it("is not repeated if the service's state says the same", () => {
    const failing = { ...problem, cause: "failing", message: "it exits" };
    expect(furtherProblems({ ...web, problem: "it exits" }, [failing, problem])).toEqual([problem]);
  });
});
