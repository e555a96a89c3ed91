import { PassThrough } from "node:stream";
import { VirtualClock } from "../../../test/fakes/virtual-clock";
import { taskSpec, taskStatus } from "../../../test/samples/specs";
import { oneOffLabel } from "../../model/task/one-off";
import type { TaskState, TaskStatus } from "../../model/task/task";
import type { ExecSession } from "../../ports/task-exec";
import { NodeOneOffs } from "./one-offs";

const id = "migrate.one-off.k1";
const spec = taskSpec(id, { command: ["sh"], labels: oneOffLabel({ tty: false, stdin: true }) });

let clock: VirtualClock;
let oneOffs: NodeOneOffs;
let said: PassThrough;
/** What has happened to the container, in order. */
let events: string[];
let client: AbortController;

beforeEach(() => {
  [clock, events, client] = [new VirtualClock(), [], new AbortController()];
  said = new PassThrough({ objectMode: true });
  const note = (event: string) => Promise.resolve(void events.push(event));
  oneOffs = new NodeOneOffs({
    clock,
    stop: (_task, reason) => events.push(`stop: ${reason}`),
    attach: async () => {
      await note("attach");
      return {
        output: said,
        write: () => note("write"),
        endInput: () => events.push("end of input"),
        resize: (columns, rows) => note(`resize ${columns}x${rows}`),
        close: () => {
          events.push("close");
          said.destroy();
        },
      };
    },
  });
});

function reports(state: TaskState, more: Partial<TaskStatus> = {}): void {
  oneOffs.taskChanged({ spec, status: taskStatus(id, "n1", state, more) });
}

async function attached(): Promise<ExecSession> {
  const started = oneOffs.beforeStart(spec).then(() => events.push("start"));
  const session = await oneOffs.attach(id, client.signal);
  await started;
  return session;
}

async function outputOf({ output }: ExecSession): Promise<string[]> {
  const lines: string[] = [];
  for await (const { stream, data } of output)
    lines.push(`${stream} ${Buffer.from(data).toString()}`);
  return lines;
}

describe("a one-off's container", () => {
  it("starts after its client has attached, and gets its size once it runs", async () => {
    const resized = (await attached()).resize(80, 24);
    await clock.advanceSettled(100);
    expect(events).toEqual(["attach", "start"]);
    reports("TASK_RUNNING");
    await resized;
    expect(events).toEqual(["attach", "start", "resize 80x24"]);
  });

  it("never starts if no client comes", async () => {
    const started = oneOffs.beforeStart(spec).catch(String);
    expect(oneOffs.awaited(id)).toEqual(["sh"]);
    await clock.advanceSettled(15_000);
    expect(await started).toMatch(/no terminal attached within 15 s/);
    expect(oneOffs.awaited(id)).toBeUndefined();
  });

  it("takes only one client", async () => {
    await attached();
    await expect(oneOffs.attach(id, client.signal)).rejects.toThrow(/waits for no terminal/);
  });

  it("is stopped when its client leaves, and does not see its input end before that", async () => {
    const output = (await attached()).output[Symbol.asyncIterator]();
    reports("TASK_RUNNING");
    said.write({ stream: "stdout", data: Buffer.from("one") });
    await output.next();
    client.abort();
    const left = output.return?.();
    await clock.advanceSettled(1000);
    expect(events.slice(2)).toEqual(["stop: its terminal has closed"]);
    said.end({ stream: "stdout", data: Buffer.from("for nobody") });
    await left;
    expect(events.at(-1)).toBe("close");
  });

  it("is stopped if a restarted agent finds it", () => {
    reports("TASK_RUNNING");
    expect(events).toEqual(["stop: its terminal has closed"]);
  });

  it.each([
    [{ reason: "container-exited", exitCode: 3 }, 3, []],
    [
      { reason: "container-oom", exitCode: 137 },
      137,
      [`stderr covey: task ${id} has ended: why\n`],
    ],
  ] as const)("passes its output on, and then its end: %j", async (end, code, note) => {
    const session = await attached();
    const output = outputOf(session);
    said.end({ stream: "stdout", data: Buffer.from("one") });
    await clock.advanceSettled(100);
    reports("TASK_FAILED", { ...end, message: "why" });
    expect([await output, await session.exitCode()]).toEqual([["stdout one", ...note], code]);
  });

  it("tells its client if it is killed before it has started", async () => {
    const session = await attached();
    reports("TASK_KILLED", { exitCode: undefined, message: "the job was deleted" });
    expect(await outputOf(session)).toEqual([expect.stringContaining("the job was deleted")]);
    expect(await session.exitCode()).toBe(1);
  });
});

it("another task neither waits for a client nor is stopped", async () => {
  const other = taskSpec("web.1");
  await oneOffs.beforeStart(other);
  oneOffs.taskChanged({ spec: other, status: taskStatus("web.1", "n1", "TASK_RUNNING") });
  expect(events).toEqual([]);
});
