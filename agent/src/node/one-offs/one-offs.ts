/**
 * Ties each one-off of this node to its client: the container starts only when a client is attached,
 * and is stopped when that client is gone. Neither needs a master.
 */
import { oneOffOf, type OneOffStreams } from "../../model/task/one-off";
import { isTerminal, type TaskRecord, type TaskSpec, type TaskStatus } from "../../model/task/task";
import { type Clock, withinMs } from "../../ports/clock";
import { ContainerError } from "../../ports/containers";
import type { Attach, Attachment, OneOffs } from "../../ports/one-offs";
import type { ExecSession } from "../../ports/task-exec";

interface World {
  readonly attach: Attach;
  readonly clock: Clock;
  /** Stops the task's container. */
  readonly stop: (taskId: string, reason: string) => void;
}

/** A client that waits tries several times a second. */
const clientWithinMs = 15_000;
/** The engine closes a container's streams a moment before it reports the end. */
const endKnownWithinMs = 10_000;
const clientGone = "its terminal has closed";

export class NodeOneOffs implements OneOffs {
  readonly #all = new Map<string, OneOff>();

  constructor(private readonly world: World) {}

  /** Resolves when the task's container may start. Throws ContainerError if no client comes. */
  async beforeStart(spec: TaskSpec): Promise<void> {
    const streams = oneOffOf(spec);
    if (!streams) return;
    const oneOff = this.#all.get(spec.id) ?? new OneOff(spec, streams, this.world);
    this.#all.set(spec.id, oneOff);
    await withinMs(this.world.clock, clientWithinMs, oneOff.attached.promise);
    if (oneOff.attached.value) return;
    oneOff.isTaken = true;
    throw new ContainerError("refused", `no terminal attached within ${clientWithinMs / 1000} s`);
  }

  taskChanged({ spec, status }: TaskRecord): void {
    if (!oneOffOf(spec)) return;
    const oneOff = this.#all.get(spec.id);
    if (isTerminal(status.state)) {
      this.#all.delete(spec.id);
      oneOff?.ended.resolve(status);
    } else if (status.state !== "TASK_RUNNING") return;
    else if (oneOff) oneOff.running.resolve(true);
    // The connection to its client has ended with the agent's last process.
    else this.world.stop(spec.id, clientGone);
  }

  awaited(taskId: string): readonly string[] | undefined {
    const oneOff = this.#all.get(taskId);
    return oneOff?.isTaken === false ? oneOff.spec.command : undefined;
  }

  attach(taskId: string, signal: AbortSignal): Promise<ExecSession> {
    const oneOff = this.#all.get(taskId);
    return oneOff?.isTaken === false
      ? oneOff.attach(signal)
      : Promise.reject(new ContainerError("refused", `task ${taskId} waits for no terminal`));
  }
}

class OneOff {
  isTaken = false;
  readonly attached = new Coming<true>();
  readonly running = new Coming<true>();
  readonly ended = new Coming<TaskStatus>();

  constructor(
    readonly spec: TaskSpec,
    private readonly streams: OneOffStreams,
    private readonly world: World,
  ) {}

  async attach(signal: AbortSignal): Promise<ExecSession> {
    this.isTaken = true;
    const attachment = await this.world.attach(this.spec.id, this.streams);
    // The input stays open meanwhile. Otherwise a command would take half of it for the whole.
    const stop = (): void => this.world.stop(this.spec.id, clientGone);
    if (signal.aborted) stop();
    else signal.addEventListener("abort", stop, { once: true });
    void this.ended.promise.then(({ exitCode }) => {
      // The engine never closes the streams of a container that has not started.
      if (exitCode === undefined) attachment.close();
    });
    this.attached.resolve(true);
    return {
      output: this.#output(attachment),
      // A command may end before it has read all its input.
      write: (data) => attachment.write(data).catch(() => undefined),
      // The engine would close a terminal's output too.
      endInput: () => (this.streams.tty ? undefined : attachment.endInput()),
      resize: async (columns, rows) => {
        await Promise.race([this.running.promise, this.ended.promise]);
        await attachment.resize(columns, rows);
      },
      exitCode: () => Promise.resolve(this.ended.value?.exitCode ?? 1),
    };
  }

  /** The command's output, and then why it has ended unless it has exited by itself. */
  async *#output(attachment: Attachment): ExecSession["output"] {
    const chunks = attachment.output[Symbol.asyncIterator]();
    const next = () => chunks.next().catch(() => ({ done: true, value: undefined }) as const);
    try {
      for (let one = await next(); !one.done; one = await next()) yield one.value;
    } finally {
      // The output of a client that has left is dropped, or the engine could not stop the container.
      while (!(await next()).done);
      attachment.close();
    }
    await withinMs(this.world.clock, endKnownWithinMs, this.ended.promise);
    const { state, reason, message = "Docker broke off its streams" } = this.ended.value ?? {};
    if (state === "TASK_FINISHED" || reason === "container-exited") return;
    const end = this.streams.tty ? "\r\n" : "\n";
    const text = `covey: task ${this.spec.id} has ended: ${message}${end}`;
    yield { stream: "stderr", data: new TextEncoder().encode(text) };
  }
}

/** A value that comes once. */
class Coming<T> {
  value: T | undefined;
  resolve: (value: T) => void = () => undefined;
  readonly promise = new Promise<T>((resolve) => {
    this.resolve = (value) => resolve((this.value ??= value));
  });
}
