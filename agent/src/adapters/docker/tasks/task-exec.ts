import { once } from "node:events";
import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import type Docker from "dockerode";
import type { OneOffStreams } from "../../../model/task/one-off";
import { ContainerError } from "../../../ports/containers";
import type { Attach, Attachment } from "../../../ports/one-offs";
import type { ExecRequest, ExecSession, TaskExec } from "../../../ports/task-exec";
import type { DockerOptions } from "../docker";
import { connectEngine, type EngineCalls } from "../engine/engine-calls";
import { readFrames, type OutputChunk } from "../engine/frames";
import { untilBreak } from "./engine-log";
import { ownContainer } from "./own-container";

/** The engine closes a command's streams a moment before it knows the exit code. */
const exitKnownWithinMs = 5000;
const exitAskedEveryMs = 20;
const pauseAskedEveryMs = 100;

export function connectDockerExec(options: DockerOptions): TaskExec & { attach: Attach } {
  return new DockerExec(options);
}

class DockerExec implements TaskExec {
  readonly docker: Docker;
  readonly engine: EngineCalls;

  constructor(private readonly options: DockerOptions) {
    ({ docker: this.docker, engine: this.engine } = connectEngine(options));
  }

  async has(taskId: string): Promise<boolean> {
    return (await ownContainer(this, this.options, taskId)) !== undefined;
  }

  async start(taskId: string, request: ExecRequest, signal: AbortSignal): Promise<ExecSession> {
    for (;;) {
      try {
        return await this.startAtOnce(taskId, request, signal);
      } catch (error) {
        // A snapshot of its volume pauses a task for a moment, and Docker refuses commands meanwhile.
        if (!(error instanceof ContainerError && error.message.includes(" is paused"))) throw error;
      }
      await sleep(pauseAskedEveryMs, undefined, { signal });
    }
  }

  private async startAtOnce(
    taskId: string,
    request: ExecRequest,
    signal: AbortSignal,
  ): Promise<ExecSession> {
    const { command, tty, stdin } = request;
    const container = await this.containerOf(taskId);
    const exec = await this.engine.call(`preparing a command in task ${taskId}`, (abortSignal) =>
      container.exec({
        Cmd: [...command],
        AttachStdin: stdin,
        AttachStdout: true,
        AttachStderr: true,
        Tty: tty,
        abortSignal,
      }),
    );
    const stream = await this.engine.call(`starting a command in task ${taskId}`, () =>
      exec.start({ hijack: true, stdin, Tty: tty, abortSignal: signal }),
    );
    signal.addEventListener("abort", () => stream.destroy(), { once: true });
    return new DockerExecSession(exec, stream, { tty, engine: this.engine });
  }

  async attach(taskId: string, { tty, stdin }: OneOffStreams): Promise<Attachment> {
    const container = await this.containerOf(taskId);
    const query = { stream: true, stdin, stdout: true, stderr: true };
    const stream = await this.engine.call(`attaching to task ${taskId}`, (signal) =>
      this.engine.hijack(`/containers/${container.id}/attach`, query, signal),
    );
    return new DockerStreams(container, stream as Duplex, { tty, engine: this.engine });
  }

  private async containerOf(taskId: string): Promise<Docker.Container> {
    const id = (await ownContainer(this, this.options, taskId))?.Id;
    if (id === undefined)
      throw new ContainerError("not-found", `task ${taskId} has no container any more`);
    return this.docker.getContainer(id);
  }
}

/** The streams of a command, or of a container's main process. */
class DockerStreams<
  Process extends { resize(size: object): Promise<unknown> },
> implements Attachment {
  readonly output: AsyncIterable<OutputChunk>;

  constructor(
    protected readonly process: Process,
    private readonly stream: Duplex,
    protected readonly how: { readonly tty: boolean; readonly engine: EngineCalls },
  ) {
    // Handled here for writers; readers of the output get the error too.
    stream.on("error", () => undefined);
    const chunks = how.tty ? asStdout(stream) : readFrames(stream);
    this.output = untilBreak(chunks, "Docker broke off the command's output");
  }

  async write(data: Uint8Array): Promise<void> {
    if (!this.stream.writable) return;
    if (this.stream.write(data)) return;
    await Promise.race([once(this.stream, "drain"), once(this.stream, "close")]);
  }

  endInput(): void {
    this.stream.end();
  }

  async resize(columns: number, rows: number): Promise<void> {
    await this.how.engine.call("setting the size of a command's terminal", (abortSignal) =>
      this.process.resize({ w: columns, h: rows, abortSignal }),
    );
  }

  close(): void {
    this.stream.destroy();
  }
}

class DockerExecSession extends DockerStreams<Docker.Exec> implements ExecSession {
  async exitCode(): Promise<number> {
    const untilMs = performance.now() + exitKnownWithinMs;
    for (;;) {
      const { ExitCode, Running } = await this.how.engine.call(
        "asking how a command ended",
        (abortSignal) => this.process.inspect({ abortSignal }),
      );
      if (!Running && ExitCode !== null) return ExitCode;
      if (performance.now() > untilMs)
        throw new ContainerError("unavailable", "Docker does not say how the command ended");
      await sleep(exitAskedEveryMs);
    }
  }
}

async function* asStdout(stream: AsyncIterable<Buffer>): AsyncGenerator<OutputChunk> {
  for await (const data of stream) yield { stream: "stdout", data };
}
