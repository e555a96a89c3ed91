import type Docker from "dockerode";
import { ContainerError } from "../../ports/containers";
import type { ExecEnv, ExecOutcome } from "../../ports/containers";
import { DeadlineExceeded, withDeadline } from "./engine/deadline";
import { fine } from "./engine/docker-fault";
import { readFrames } from "./engine/frames";

const outputBytes = 512;
/** The most containers whose unfinished commands are remembered; the oldest are dropped. */
const unfinishedKept = 1024;
/**
 * Deadline for starting a process, which is the engine's work and does not count against the
 * command.
 */
const startMs = 10_000;

interface ExecState {
  readonly Running: boolean;
  /** null: the command has not ended. */
  readonly ExitCode: number | null;
}

/**
 * Runs the commands of health checks in containers. The engine cannot end a command, so a late one
 * runs on. Until it ends it is not started again, or a check that hangs would fill the container
 * with processes.
 */
export class ExecRunner {
  private readonly unfinished = new Map<string, string>();

  constructor(private readonly docker: Docker) {}

  async run(
    id: string,
    command: readonly string[],
    timeoutMs: number,
    env: ExecEnv = {},
  ): Promise<ExecOutcome> {
    const key = JSON.stringify([id, command]);
    if (await this.stillRuns(key)) return { exitCode: undefined, output: "" };
    const exec = await withDeadline(startMs, (abortSignal) =>
      this.docker.getContainer(id).exec({
        Cmd: [...command],
        Env: Object.entries(env).map(([name, value]) => `${name}=${value}`),
        AttachStdout: true,
        AttachStderr: true,
        abortSignal,
      }),
    );
    this.note(key, exec.id);
    const output = new Tail();
    await withDeadline(timeoutMs, async (abortSignal) => {
      const stream = await exec.start({ abortSignal });
      abortSignal.addEventListener("abort", () => stream.destroy());
      for await (const { data } of readFrames(stream)) output.push(data);
    }).catch((error: unknown) => {
      if (!(error instanceof DeadlineExceeded)) throw error;
    });
    return { exitCode: await this.exitCodeOf(exec.id, key), output: output.text() };
  }

  /** Asks for the exit code: without it, a late command looks like an engine that hangs. */
  private async exitCodeOf(execId: string, key: string): Promise<number | undefined> {
    const state = await this.inspect(execId);
    if (state?.Running) return undefined;
    this.unfinished.delete(key);
    if (typeof state?.ExitCode === "number") return state.ExitCode;
    throw new ContainerError(
      "unavailable",
      state ? "Docker has not begun with a command" : "Docker was restarted while a command ran",
    );
  }

  private async stillRuns(key: string): Promise<boolean> {
    const execId = this.unfinished.get(key);
    if (execId === undefined) return false;
    const running = (await this.inspect(execId))?.Running ?? false;
    if (!running) this.unfinished.delete(key);
    return running;
  }

  /** undefined: the engine does not know the command, because a restart made it forget all. */
  private inspect(execId: string): Promise<ExecState | undefined> {
    return withDeadline(startMs, (abortSignal) =>
      this.docker.getExec(execId).inspect({ abortSignal }).catch(fine(404)),
    );
  }

  private note(key: string, execId: string): void {
    this.unfinished.set(key, execId);
    const [oldest] = this.unfinished.keys();
    if (this.unfinished.size > unfinishedKept && oldest !== undefined)
      this.unfinished.delete(oldest);
  }
}

/** The last bytes of a command's output, on one line. */
class Tail {
  private kept: Buffer = Buffer.alloc(0);

  push(data: Buffer): void {
    this.kept = Buffer.concat([this.kept, data]).subarray(-outputBytes);
  }

  text(): string {
    return this.kept.toString("utf8").trim().replaceAll(/\s+/g, " ");
  }
}
