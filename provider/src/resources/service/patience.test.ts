import type { ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { deadlineIn } from "../waiting";
import { awaitService } from "./await-service";
import { Patience } from "./patience";

const minuteMs = 60_000;
const spec = { name: "web", instances: 3 };
const viewOf = (more: object = {}) =>
  ({ spec, version: "v2", phase: "deploying", healthy: 3, updated: 0, ...more }) as ServiceView;
const migrating = viewOf({ step: { job: "migrate", state: "running" }, fallback: "v1" });

function clientWith(state: string, job: object = {}, tasks: object[] = []): CoveyClient {
  return {
    findService: () => Promise.resolve(migrating),
    findJob: () => Promise.resolve({ spec: job }),
    runs: () => Promise.resolve([{ state, attempts: [{ task: "migrate.1" }] }]),
    tasks: () => Promise.resolve(tasks),
  } as unknown as CoveyClient;
}

function patienceOf(client: CoveyClient, put: ServiceView): Patience {
  return new Patience(client, put, deadlineIn(5 * minuteMs, new AbortController().signal));
}

test.each([
  ["running", { timeoutMs: 180 * minuteMs }, 185],
  ["running", {}, 65],
  ["waiting", {}, 5],
])("a job that is %s with %j gives a wait of %i minutes", async (state, job, minutes) => {
  const patience = patienceOf(clientWith(state, job), migrating);
  await patience.note(migrating);
  expect(patience.deadline.ms).toBe(minutes * minuteMs);
  await patience.note(viewOf());
  expect(patience.deadline.ms).toBe(5 * minuteMs);
});

test("each further instance begins the wait anew, but not one that comes and goes", async () => {
  const patience = patienceOf(clientWith(""), viewOf());
  const renewals = [];
  for (const updated of [0, 1, 0, 1, 2]) {
    const before = patience.deadline;
    await patience.note(viewOf({ updated }));
    renewals.push(patience.deadline !== before);
  }
  expect(renewals).toEqual([false, true, false, false, true]);
});

test.each([
  ["TASK_STAGING", true],
  ["TASK_RUNNING", false],
])("news of a task in %s is progress: %s", async (state, isProgress) => {
  const tasks = [{ state, node: "n1", message: "pulling image web:2: 3 of 7 layers" }];
  const patience = patienceOf(clientWith("", {}, tasks), viewOf());
  const before = patience.deadline;
  await patience.note(viewOf());
  expect(patience.deadline !== before).toBe(isProgress);
});

test("a start that may take longer than the usual wait is waited for", () => {
  const slow = viewOf({ spec: { ...spec, health: { graceMs: 20 * minuteMs } } });
  expect(patienceOf(clientWith(""), slow).deadline.ms).toBe(20 * minuteMs);
});

test("the error at the deadline says what goes on, and how to wait longer", async () => {
  const deadline = deadlineIn(100, new AbortController().signal);
  await expect(awaitService(clientWith("waiting"), migrating, deadline)).rejects.toMatchObject({
    summary: "Service 'web' was not updated",
    detail: expect.stringMatching(
      /Job 'migrate' has not ended.*goes on.*'covey why migrate'.*Deploy again.*'timeouts'/s,
    ) as string,
  });
});
