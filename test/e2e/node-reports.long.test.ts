/** Faults that users have reported of other agents: stuck logs, floods from tasks and checks, and restarts. */
import { execFileSync, spawnSync } from "node:child_process";
import { closeSync, constants, openSync, readFileSync, rmSync } from "node:fs";
import { Socket } from "node:net";
import { join } from "node:path";
import type { ApiClient, ServiceInput, TaskView } from "../../agent/src/contract/index";
import { buildTestImage, docker, testImage } from "../../agent/test/docker/engine";
import { LocalAgents } from "../../scripts/lab/local-agents";
import { waitFor } from "../../scripts/wait";

jest.setTimeout(240_000);

const cluster = new LocalAgents({ title: "node-reports", net: "127.88.64", preset: "lan" });
const names = cluster.agents.map(({ name }) => name);
let client: ApiClient;
/** Each case burdens the master's node, because a stall costs most there. */
let master: { readonly name: string; readonly term: number };

const patience = { deadlineMs: 150_000, everyMs: 200 };

const onMaster = (name: string, script: string) => ({
  name,
  image: testImage,
  command: ["sh", "-c", script],
  cpus: 0.5,
  memMiB: 32,
  container: { init: true },
  constraints: [{ attribute: "node", operator: "LIKE" as const, value: master.name }],
});

async function serve(name: string, script: string, more: Partial<ServiceInput> = {}) {
  await client.putService({ ...onMaster(name, script), instances: 1, ...more });
  return taskOf(name, "to run", ({ state }) => state === "TASK_RUNNING");
}

const taskOf = (service: string, what: string, isSo: (task: TaskView) => boolean) =>
  waitFor(`${service} ${what}`, patience, async () => (await client.tasks(service)).find(isSo));

const inTask = ({ containerId = "" }: TaskView, ...words: string[]) =>
  docker("exec", containerId, ...words);

async function expectSteadyMaster(): Promise<void> {
  expect(await cluster.master()).toEqual(master);
  const status = readFileSync(`/proc/${cluster.pid(master.name)}/status`, "utf8");
  const peakMiB = Number(/^VmHWM:\s+(\d+)/m.exec(status)?.[1]) / 1024;
  expect(peakMiB).toBeLessThan(250);
}

async function restartAll(meanwhile?: () => void): Promise<void> {
  await Promise.all(names.map((name) => cluster.kill(name)));
  meanwhile?.();
  for (const name of names) cluster.start(name);
  for (const name of names) await cluster.attached(name);
  await waitFor("the master to read the store", patience, () => client.roles());
}

beforeAll(async () => {
  buildTestImage();
  await cluster.startAll();
  client = cluster.client();
});
beforeEach(async () => {
  master = await cluster.master();
});
afterEach(async () => {
  for (const { spec } of await client.services()) await client.deleteService(spec.name);
  await waitFor("all containers to end", patience, () => cluster.containers().length === 0);
});
afterAll(async () => {
  await cluster.close();
  client.close();
});

describe("a check", () => {
  test.each([
    ["an empty answer (consul#869)", 0],
    ["an answer of 1 GiB (kubernetes#82671)", 2 ** 30],
  ])("passes with %s", async (_, bytes) => {
    const name = `answers-${bytes}`;
    const task = await serve(name, `truncate -s ${bytes} /page; exec httpd -f -v -p 80 2>/asked`, {
      ports: [{ name: "http", containerPort: 80 }],
      health: { kind: "http", port: "http", path: "/page", intervalMs: 100, maxFailures: 1 },
    });
    await waitFor(
      "30 checks",
      patience,
      () => inTask(task, "cat", "/asked").split("\n").length > 30,
    );
    expect(await client.tasks(name)).toMatchObject([{ id: task.id, healthy: true }]);
    await expectSteadyMaster();
  });

  test("passes by its status, and closes an answer that hangs (kubernetes#122948)", async () => {
    const answer = "printf 'HTTP/1.1 200 OK\\r\\n\\r\\n'; cat >/dev/null; echo closed >>/closed";
    const task = await serve("half", `: >/closed; exec nc -ll -p 80 -e sh -c "${answer}"`, {
      ports: [{ name: "http", containerPort: 80 }],
      health: { kind: "http", port: "http", intervalMs: 100, maxFailures: 1 },
    });
    await waitFor(
      "30 closed checks",
      patience,
      () => inTask(task, "cat", "/closed").split("\n").length > 30,
    );
    expect(await client.tasks("half")).toMatchObject([{ id: task.id, healthy: true }]);
  });

  test("fails if it prints without end, and its task is replaced (kubernetes#70890)", async () => {
    const first = await serve("chatty", "exec sleep 3600", {
      health: { kind: "command", command: ["yes"], timeoutMs: 5000, graceMs: 0 },
    });
    await taskOf("chatty", "to be replaced", ({ id }) => id !== first.id);
    await expectSteadyMaster();
  });

  test("is not started again while it hangs (mantl#776)", async () => {
    const command = ["sh", "-c", "echo began >/proc/1/fd/1; exec sleep 3600"];
    const first = await serve("hangs", "exec sleep 3600", {
      health: { kind: "command", command, intervalMs: 100, graceMs: 0, maxFailures: 20 },
    });
    await taskOf("hangs", "to be replaced", ({ id }) => id !== first.id);
    expect(docker("logs", first.containerId ?? "")).toBe("began");
  });
});

describe.each([
  ["short lines (coreos/bugs#908)", "lines", "seq 700000"],
  ["one line of 400 MB (moby#18057)", "line", "head -c 400000000 /dev/zero | tr '\\0' x"],
])("a task that prints %s", (_, name, flood) => {
  const script = `echo ready; until [ -e /go ]; do sleep 0.1; done; ${flood}; echo; echo THE END`;

  test("waits for no reader of its log, and the master stays (moby#22502)", async () => {
    const task = await serve(name, `${script}; exec sleep 3600`);
    const over = new AbortController();
    const follow = () => client.logs(task.id, { follow: true }, { signal: over.signal });
    try {
      const [stalled, reading] = await Promise.all([follow(), follow()]);
      await stalled[Symbol.asyncIterator]().next();
      inTask(task, "touch", "/go");
      expect(await reachesEnd(reading)).toBe(true);
      await expectSteadyMaster();
    } finally {
      over.abort();
    }
  });

  test("keeps its last line as a job, and the master stays", async () => {
    const job = `${name}-job`;
    await client.putJob(onMaster(job, `${flood}; echo; echo THE END`));
    const { id } = await client.startRun(job, { key: "first" });
    await waitFor(
      "the run's end",
      patience,
      async () => (await client.runs(job))[0]?.state === "succeeded",
    );
    expect(await reachesEnd(await client.runOutput(job, id, {}))).toBe(true);
    await expectSteadyMaster();
  });
});

async function reachesEnd(output: AsyncIterable<Uint8Array>): Promise<boolean> {
  let text = "";
  for await (const chunk of output) {
    text = text.slice(-8) + Buffer.from(chunk).toString("latin1");
    if (text.includes("THE END")) return true;
  }
  return false;
}

describe("agents that all restart at once", () => {
  test("keep their tasks, and can stop them (nomad#23937, #9722)", async () => {
    await serve("stays", "exec sleep 3600", { instances: 3, constraints: [] });
    await waitFor("three containers", patience, () => cluster.containers().length === 3);
    const before = cluster.containers();
    await restartAll();
    await waitFor(
      "the service",
      patience,
      async () => (await client.service("stays")).phase === "running",
    );
    expect(cluster.containers()).toEqual(before);
    await client.deleteService("stays");
    await waitFor("its containers to end", patience, () => cluster.containers().length === 0);
  });

  test("do not repeat a run that ended before, or meanwhile (nomad#5883)", async () => {
    await client.putJob(onMaster("once", "echo began; until [ -e /go ]; do sleep 0.1; done"));
    await client.startRun("once", { key: "first" });
    const [id = ""] = (
      await waitFor("its container", patience, () => cluster.containers()[0])
    ).split(" ");
    const succeeded = () =>
      waitFor(
        "its end",
        patience,
        async () => (await client.runs("once"))[0]?.state === "succeeded",
      );
    await restartAll(() => {
      docker("exec", "--detach", id, "touch", "/go");
      docker("wait", id);
    });
    await succeeded();
    await restartAll();
    await succeeded();
    expect((await client.runs("once")).map(({ attempts }) => attempts.length)).toEqual([1]);
    expect(docker("logs", id)).toBe("began");
    expect(cluster.containers()).toEqual([]);
  });
});

describe("a master whose log is a pipe, as to journald,", () => {
  const pipe = () => join(cluster.agent(master.name).dataDir, "agent.log");

  /** @returns the reading end of the pipe */
  async function logToPipe(): Promise<number> {
    await cluster.kill(master.name);
    rmSync(pipe());
    execFileSync("mkfifo", [pipe()]);
    const reader = openSync(pipe(), constants.O_RDONLY | constants.O_NONBLOCK);
    cluster.start(master.name);
    await cluster.attached(master.name);
    await waitFor("it to be master again", patience, () => client.transfer(master.name));
    await waitFor("it to read the store", patience, () => client.roles());
    master = await cluster.master();
    return reader;
  }

  test("goes on when the reader ends (consul#1688)", async () => {
    closeSync(await logToPipe());
    await serve("unheard", "exec sleep 3600");
    await expectSteadyMaster();
  });

  test("goes on while the reader hangs, which gets the lines later (etcd#22326)", async () => {
    const fd = await logToPipe();
    const fill = spawnSync("dd", ["if=/dev/zero", `of=${pipe()}`, "bs=1", "oflag=nonblock"]);
    expect(fill.status).toBe(1);
    const task = await serve("unread", "exec sleep 3600");
    await expectSteadyMaster();

    let text = "";
    const reader = new Socket({ fd, writable: false }).setEncoding("utf8");
    reader.on("data", (chunk: string) => (text += chunk));
    await waitFor("the held lines", patience, () => text.includes(task.id)).finally(() =>
      reader.destroy(),
    );
  });
});
