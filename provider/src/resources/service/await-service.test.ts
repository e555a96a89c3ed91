import { Readable } from "node:stream";
import type { ServiceView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { deadlineIn } from "../waiting";
import { awaitService, leftToDo } from "./await-service";

const view = {
  spec: { name: "web", instances: 1 },
  version: "v1",
  phase: "failing",
  problem: "instances of 'web' end again and again",
  failures: 3,
} as unknown as ServiceView;

function clientSaying(log: string, more: object = {}): CoveyClient {
  const ended = (taskId: string, atMs: number) => {
    return { taskId, node: "n1", message: "ended with exit code 1", atMs };
  };
  const client = {
    why: () => Promise.resolve({ refusals: [], failures: [ended("web.1", 1), ended("web.2", 2)] }),
    serviceHistory: () => Promise.resolve([]),
    logs: (taskId: string) =>
      Promise.resolve(Readable.from([Buffer.from(taskId === "web.2" ? log : "of another")])),
    ...more,
  };
  return client as unknown as CoveyClient;
}

async function detailOf(log: string): Promise<string> {
  const deadline = deadlineIn(60_000, new AbortController().signal);
  const error: unknown = await awaitService(clientSaying(log), view, deadline).catch(
    (thrown: unknown) => thrown,
  );
  return (error as { readonly detail: string }).detail;
}

test("a service that fails says why in the words of the instance that ended last", async () => {
  expect(await detailOf("starting\nno such database: \u001b[31mshop\u001b[0m\n")).toContain(
    "ended on n1: ended with exit code 1\n\nweb.2 said last:\n  starting\n  no such database: shop\n",
  );
  expect(await detailOf("")).not.toContain("said last");
});

test.each([
  "s6-overlay-suexec: fatal: can only run as pid 1",
  "runit: fatal: must be run as process no 1.",
  "Error: init must be PID 1",
])("an init that wants to be the first process is helped to be it: %s", async (log) => {
  expect(await detailOf(log)).toContain("set container.init of the service to false");
});

test("who merely names a process is not", async () => {
  expect(await detailOf("worker started with pid 17")).not.toContain("container.init");
});

test("a program that ends right after its start is no success, though nothing checks it", async () => {
  const phases = ["deploying", "running", "failing"] as const;
  let asked = 0;
  const client = clientSaying("no configuration", {
    findService: () => Promise.resolve({ ...view, phase: phases[Math.min(++asked, 2)] }),
  });
  const put = { ...view, phase: "deploying", failures: 0 } as ServiceView;
  const deadline = deadlineIn(60_000, new AbortController().signal);
  await expect(awaitService(client, put, deadline)).rejects.toThrow("Service 'web' does not run");
});

describe("a new version that does not start", () => {
  const deadline = deadlineIn(60_000, new AbortController().signal);

  test("because the job before it failed ends the wait with the job's last words", async () => {
    const step = { job: "migrate", state: "failed", run: "20260601T000000Z-a1" } as const;
    const spec = { ...view.spec, beforeUpdate: "migrate" };
    const waits = {
      ...view,
      spec,
      phase: "deploying" as const,
      step,
      problem: "job 'migrate' failed",
    };
    const attempt = { task: "migrate.1", node: "n2", message: "ended with exit code 3" };
    const client = clientSaying("", {
      runs: () =>
        Promise.resolve([
          { cause: "schedule", state: "succeeded", attempts: [] },
          { cause: "update", state: "failed", attempts: [attempt] },
        ]),
      logs: () => Promise.resolve(Readable.from([Buffer.from("table 'carts' exists")])),
    });
    await expect(awaitService(client, waits, deadline)).rejects.toMatchObject({
      detail: expect.stringContaining(
        "Its new version has not started. Job 'migrate' failed.\n\n  ended on n2: ended with exit code 3\n\nmigrate.1 said last:\n  table 'carts' exists",
      ) as string,
    });
  });

  test("is waited for until the cluster has brought the last good one back", async () => {
    const views = [
      { ...view, fallback: "v0" },
      {
        ...view,
        version: "v0",
        rolledBack: {
          from: "v1",
          why: "3 of its instances ended",
          refusals: [],
          failures: [{ taskId: "web.2", node: "n1", message: "exit code 1", atMs: 2 }],
        },
      },
    ];
    const client = clientSaying("no such table", {
      findService: () => Promise.resolve(views.shift()),
    });
    await expect(awaitService(client, { ...view, fallback: "v0" }, deadline)).rejects.toMatchObject(
      {
        summary: "Service 'web' runs in its previous version",
        detail: expect.stringMatching(/3 of its instances ended\..*no such table/s) as string,
      },
    );
    expect(views).toEqual([]);
  });

  test.each([
    [
      { phase: "running", healthy: 1 },
      "runs in its previous version",
      "rolled back to the last good version.",
    ],
    [{ phase: "unplaceable", problem: "no node has room" }, "does not run", "No node has room."],
  ])("says whether anything runs after the rollback: %j", async (then, summary, detail) => {
    const rolledBack = { from: "v1", why: "it ends", refusals: [], failures: [] };
    const starting = { ...view, version: "v0", phase: "deploying", healthy: 0, rolledBack };
    const views = [starting, { ...starting, ...then }];
    const client = clientSaying("", { findService: () => Promise.resolve(views.shift()) });
    await expect(awaitService(client, { ...view, fallback: "v0" }, deadline)).rejects.toMatchObject(
      {
        summary: `Service 'web' ${summary}`,
        detail: expect.stringContaining(detail) as string,
      },
    );
  });

  test("leaves jobs and services on its image and a migration done, and the error names them", async () => {
    const spec = { ...view.spec, image: "app:3", beforeUpdate: "migrate" };
    const rolledBack = { from: "v1", why: "it ends", refusals: [], failures: [] };
    const on = (name: string, image: string) => ({ spec: { name, image } });
    const client = clientSaying("", {
      findService: () =>
        Promise.resolve({ ...view, spec: { ...spec, image: "app:2" }, version: "v0", rolledBack }),
      jobs: () =>
        Promise.resolve([on("migrate", "app:3"), on("nightly", "app:3"), on("other", "tool:1")]),
      services: () => Promise.resolve([on("web", "app:2"), on("worker", "app:3")]),
      runs: () => Promise.resolve([{ cause: "update", state: "succeeded" }]),
    });
    const put = { ...view, spec, fallback: "v0" };
    await expect(awaitService(client, put, deadline)).rejects.toMatchObject({
      detail: expect.stringContaining(
        "These stay on image 'app:3': job 'migrate', job 'nightly', service 'worker'. Job 'migrate' has run for the new version, and its changes are not undone.",
      ) as string,
    });
  });
});

test("a wait fails with the way out a minute after the job's node was lost", async () => {
  const problem = "job 'migrate' ran on n2, which is lost. Run 'covey forget n2'";
  const step = { job: "migrate", state: "running", lostOn: ["n2"] } as const;
  const waits = { ...view, phase: "deploying", fallback: "v0", step, problem } as const;
  let nowMs = 0;
  const clock = jest.spyOn(performance, "now").mockImplementation(() => nowMs);
  const findService = () => {
    nowMs += 30_000;
    return Promise.resolve(waits);
  };
  const deadline = deadlineIn(600_000, new AbortController().signal);
  await expect(
    awaitService(clientSaying("", { findService }), waits, deadline).finally(() => {
      clock.mockRestore();
    }),
  ).rejects.toMatchObject({ detail: expect.stringContaining("'covey forget n2'") as string });
  expect(nowMs).toBe(60_000);
});

test("a wait tells what the service waits for, and so does the error at its deadline", async () => {
  const summary = "0 of 1 instances are ready; on n1: pulling image web:1: 3 of 7 layers";
  const starting = { ...view, phase: "deploying", problem: undefined, updated: 0 } as const;
  const told: string[] = [];
  const deadline = {
    ...deadlineIn(60_000, new AbortController().signal),
    get passed() {
      return told.length > 0;
    },
  };
  const client = clientSaying("", {
    findService: () => Promise.resolve(starting),
    why: () => Promise.resolve({ summary, refusals: [], failures: [] }),
  });
  const tell = (said: string): void => void told.push(said);
  await expect(awaitService(client, starting, deadline, { tell })).rejects.toMatchObject({
    detail: expect.stringContaining(`Last seen: ${summary}`) as string,
  });
  expect(told).toEqual([summary]);
});

describe("an apply", () => {
  const running = { ...view, spec: { ...view.spec, health: {} }, phase: "running" };
  const ordered = { ...running, certificate: { delivered: false } };

  function through(put: object, ...views: object[]): Promise<ServiceView> {
    const client = clientSaying("", { findService: () => Promise.resolve(views.shift()) });
    return awaitService(
      client,
      put as ServiceView,
      deadlineIn(60_000, new AbortController().signal),
    );
  }

  test("ends with a warning when a canary waits for a person", async () => {
    const canary = (state: string) => ({ ...view, phase: "deploying", canary: { state } });
    const last = await through(canary("starting"), canary("waits"));
    expect(last.canary?.state).toBe("waits");
    expect(leftToDo(last)?.[1]).toContain("covey promote web");
  });

  test("follows the service to the version that has its certificate", async () => {
    const equipped = { ...running, version: "v2", certificate: { delivered: true } };
    const last = await through(ordered, { ...equipped, phase: "deploying" }, equipped);
    expect(last).toBe(equipped);
    expect(leftToDo(last)).toBeUndefined();
  });

  test("ends with a warning when no certificate can be had", async () => {
    const last = await through(ordered, { ...running, certificate: { problem: "no address" } });
    expect(leftToDo(last)?.[1]).toContain("no address");
  });

  test("fails when somebody deploys another definition meanwhile", async () => {
    const other = { ...running, version: "v2", spec: { ...running.spec, image: "other" } };
    await expect(through(ordered, other)).rejects.toThrow("was changed meanwhile");
  });
});
