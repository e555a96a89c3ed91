import type { ServiceView, TaskView } from "@covey/agent/contract";
import { awaitOldInstances } from "./old-instances";

const spec = { name: "web", ports: [{ name: "main" }] };
const put = { spec, version: "new", healthy: 3, updated: 0 } as unknown as ServiceView;
const task = (version: string, state: string) => ({ version, state }) as TaskView;
const fresh = task("new", "TASK_RUNNING");

/** The last answer is repeated. Resolves to the number of questions. */
async function questions(
  answers: readonly (readonly TaskView[] | Error)[],
  service = put,
  withinMs = 60_000,
): Promise<number> {
  let asked = 0;
  const tasks = () => {
    const answer = answers[Math.min(asked++, answers.length - 1)] ?? [];
    return answer instanceof Error ? Promise.reject(answer) : Promise.resolve([...answer]);
  };
  await awaitOldInstances({ tasks }, service, new AbortController().signal, withinMs);
  return asked;
}

it("waits while an old instance runs or drains, also across a question without an answer", async () => {
  const old = (state: string) => [fresh, task("old", state)];
  const answers = [old("TASK_RUNNING"), new Error("no master"), old("TASK_KILLING"), [fresh]];
  expect(await questions(answers)).toBe(4);
});

it("does not wait for an instance on a dead server", async () => {
  expect(await questions([[fresh, task("old", "TASK_UNREACHABLE")]])).toBe(1);
});

it("does not wait out a long grace period", async () => {
  expect(await questions([[task("old", "TASK_KILLING")]], put, 150)).toBeGreaterThan(0);
});

it("asks nothing if no old instance could get a request", async () => {
  const withoutPorts = { ...put, spec: { ...put.spec, ports: [] } };
  for (const service of [{ ...put, updated: 3 }, withoutPorts])
    expect(await questions([[task("old", "TASK_RUNNING")]], service)).toBe(0);
});
