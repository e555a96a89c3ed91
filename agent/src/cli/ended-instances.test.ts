import type { EndedInstance } from "../contract/history";
import { endedQuestion } from "./ended-instances";
import { withKept } from "./service-logs";

const running = { id: "r", node: "n1", isRunning: true };
const kept = Array.from({ length: 10 }, (_none, at): EndedInstance => {
  return {
    task: String(at),
    node: "n1",
    outcome: at === 0 ? "stopped" : "failed",
    atMs: 0,
    ranMs: 0,
  };
});

it.each([
  ["the last failures and the first one", [running], {}, "r123459"],
  ["stopped instances too if nothing runs", [], {}, "012349"],
  ["all since a time", [running], { since: "1970-01-01T00:00:00Z" }, "r0123456789"],
  ["each instance once", [{ ...running, id: "2" }], {}, "213459"],
])("a service's log has %s", (_name, known, query, ids) => {
  expect(
    withKept(known, kept, query)
      .map(({ id }) => id)
      .join(""),
  ).toBe(ids);
});

it("the list says when it may lack some", () => {
  expect(endedQuestion("web").show({ instances: [], silent: ["n2"] })).toMatch(/no answer from n2/);
});
