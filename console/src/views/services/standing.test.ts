import type { LiveTask, ServiceVersionView } from "../../contract";
import { groupByVersion, takenBackBy, wayBack } from "./standing";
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

it("tells a rollback from a deploy and from a later change of the same version", () => {
  const history = [entry("a", "current"), entry("a", "good"), entry("b", "bad"), entry("b", "bad")];
  expect(history.map((_one, at) => takenBackBy(at, history) ?? "-").join("")).toBe("-b--");
});
