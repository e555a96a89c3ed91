import type { TaskSpec } from "../../model/task/task";
import { decideStrays, decideTask } from "./decide";
import type { TaskAim } from "./decide";
import type { ContainerView } from "./outcome";
import type { Step, TaskReport } from "./step";

const spec: TaskSpec = {
  id: "t1",
  framework: "services",
  image: "web:1",
  command: undefined,
  env: {},
  labels: {},
  cpus: 1,
  memMiB: 64,
  ports: [],
  network: "bridge",
  health: undefined,
  killGraceMs: 3000,
  catalogName: undefined,
};
const fresh: TaskAim = {
  spec,
  ending: undefined,
  imageReady: false,
  seen: false,
  startUnknown: false,
  createUnknown: false,
  reported: "TASK_STAGING",
  acknowledged: false,
  unread: false,
};
const killed: TaskReport = {
  state: "TASK_KILLED",
  reason: "killed-by-framework",
  message: "scaled down",
  exitCode: undefined,
};
const created: ContainerView = {
  id: "c1",
  state: "created",
  exitCode: undefined,
  oomKilled: false,
  error: "",
};
const running: ContainerView = { ...created, state: "running" };
const exited: ContainerView = { ...created, state: "exited", exitCode: 0 };

describe("a task that must run", () => {
  it("receives its image, then a container, then a start, and is then reported", () => {
    expect(decideTask(fresh, undefined)).toEqual<Step>({
      name: "ensure-image",
      taskId: "t1",
      image: "web:1",
    });
    expect(decideTask({ ...fresh, imageReady: true }, undefined)?.name).toBe("create");
    expect(decideTask({ ...fresh, seen: true }, created)).toEqual<Step>({
      name: "start",
      taskId: "t1",
      containerId: "c1",
    });
    expect(decideTask({ ...fresh, seen: true }, running)).toMatchObject({
      name: "report",
      report: { state: "TASK_RUNNING" },
    });
  });

  it("needs nothing more once it runs and is reported", () => {
    expect(decideTask({ ...fresh, seen: true, reported: "TASK_RUNNING" }, running)).toBeUndefined();
  });

  it("is never created again once its container has existed", () => {
    expect(decideTask({ ...fresh, imageReady: true, seen: true }, undefined)).toMatchObject({
      name: "report",
      report: { state: "TASK_FAILED", reason: "container-exited" },
    });
  });

  it("is never started again when the outcome of the first start is not known", () => {
    const unknown = { ...fresh, seen: true, startUnknown: true };
    expect(decideTask(unknown, created)?.name).toBe("remove");
    expect(decideTask(unknown, undefined)).toMatchObject({
      name: "report",
      report: { state: "TASK_FAILED", reason: "container-start-failed" },
    });
  });

  it.each([
    ["exit code 0", exited, ["TASK_FINISHED", undefined], /exit code 0/],
    [
      "one of its own",
      { ...exited, exitCode: 138 },
      ["TASK_FAILED", "container-exited"],
      /signal USR1$/,
    ],
    [
      "the last signal",
      { ...exited, exitCode: 159 },
      ["TASK_FAILED", "container-exited"],
      /signal SYS$/,
    ],
    [
      "a power cut",
      { ...exited, exitCode: 255, rebooted: true },
      ["TASK_FAILED", "container-exited"],
      /machine restarted$/,
    ],
    ["another", { ...exited, exitCode: 3 }, ["TASK_FAILED", "container-exited"], /exit code 3$/],
    ["a signal", { ...exited, exitCode: 139 }, ["TASK_FAILED", "container-exited"], /signal SEGV/],
    ["127", { ...exited, exitCode: 127 }, ["TASK_FAILED", "container-exited"], /was not found in/],
    [
      "OOM",
      { ...exited, exitCode: 137, oomKilled: true },
      ["TASK_FAILED", "container-oom"],
      /64 MiB/,
    ],
    [
      "no start",
      { ...created, error: "no exec" },
      ["TASK_FAILED", "container-start-failed"],
      /no exec/,
    ],
  ] as const)("that ended by %s is reported as such", (_how, container, expected, message) => {
    const step = decideTask({ ...fresh, seen: true, reported: "TASK_RUNNING" }, container);
    const report = step?.name === "report" ? step.report : undefined;
    expect([report?.state, report?.reason]).toEqual(expected);
    expect(report?.message).toMatch(message);
  });

  it.each<[Partial<TaskSpec>, string]>([
    [{ labels: { "covey.job": "migrate" } }, "64 MiB of memory: raise 'memory' of job 'migrate'"],
    [
      { labels: { "covey.service": "web" }, memLimitMiB: 96 },
      "raise 'memoryLimit' of service 'web', or its 'memory' of 64 MiB",
    ],
  ])("that was killed for its memory names the prop to raise: %j", (more, advice) => {
    const aim = { ...fresh, spec: { ...spec, ...more }, seen: true };
    const step = decideTask(aim, { ...exited, exitCode: 137, oomKilled: true });
    expect(step).toMatchObject({ report: { message: expect.stringContaining(advice) as unknown } });
  });
});

describe("a task that must end", () => {
  const ending: TaskAim = { ...fresh, seen: true, reported: "TASK_RUNNING", ending: killed };

  it("is reported as ending, then stopped with its grace period, then reported with its exit code", () => {
    expect(decideTask(ending, running)).toMatchObject({ report: { state: "TASK_KILLING" } });
    expect(decideTask({ ...ending, reported: "TASK_KILLING" }, running)).toEqual<Step>({
      name: "stop",
      taskId: "t1",
      containerId: "c1",
      graceMs: 3000,
    });
    expect(
      decideTask({ ...ending, reported: "TASK_KILLING" }, { ...exited, exitCode: 143 }),
    ).toMatchObject({ report: { state: "TASK_KILLED", message: "scaled down", exitCode: 143 } });
  });

  it.each([undefined, { ...created, error: "no exec" }])(
    "is reported at once where nothing runs (%#)",
    (container) => {
      expect(decideTask({ ...fresh, ending: killed }, container)).toMatchObject({
        name: "report",
        report: { state: "TASK_KILLED" },
      });
    },
  );

  it("has its unstarted container removed before its end is reported", () => {
    const before = { ...fresh, ending: killed, seen: true };
    expect(decideTask(before, created)).toEqual<Step>({
      name: "remove",
      taskId: "t1",
      containerId: "c1",
    });
    expect(decideTask(before, undefined)).toMatchObject({ report: { state: "TASK_KILLED" } });
  });
});

describe("a task that has ended", () => {
  const ended: TaskAim = { ...fresh, seen: true, reported: "TASK_FINISHED" };

  it("keeps its container until the framework knows, then only for its log, and is then forgotten", () => {
    expect(decideTask(ended, exited)).toBeUndefined();
    const known = { ...ended, acknowledged: true };
    expect(decideTask(known, exited)).toEqual<Step>({
      name: "retire",
      taskId: "t1",
      containerId: "c1",
    });
    expect(decideTask(known, created)?.name).toBe("remove");
    expect(decideTask({ ...known, unread: true }, exited)?.name).toBe("remove");
    expect(decideTask({ ...ended, acknowledged: true }, undefined)?.name).toBe("forget");
  });

  it("is stopped if its container turns out to be running", () => {
    expect(decideTask(ended, running)?.name).toBe("stop");
  });
});

describe("containers without a known task", () => {
  const found = ["a", "b", "c"].map((id) => ({ ...running, spec: { ...spec, id } }));

  it("are adopted, except those of tasks that ended here", () => {
    const { adopt, discard } = decideStrays(new Set(["a"]), new Set(["c"]), found);
    expect(adopt.map((container) => container.spec.id)).toEqual(["b"]);
    expect(discard.map((container) => container.spec.id)).toEqual(["c"]);
  });
});
