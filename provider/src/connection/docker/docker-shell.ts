import type Docker from "dockerode";
import { Duplex, Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { InstallError, reasonOf } from "../install-error";
import type { Shell, ShellResult, ShellRun } from "../shell/shell";
import { FrameDecoder } from "./frame-decoder";
import scripts from "./generated.json";

const outputBytesMax = 64 * 1024 * 1024;
const inspectPollMs = 20;
/** How often to ask whether the program still runs while input is sent to it. */
const readerPollMs = 250;
/**
 * `timeout` in the container fires after our own deadline, so that our error names the late step.
 */
const killMarginS = 2;

/** A shell in a running container: `docker exec` over Docker's API. */
export class DockerShell implements Shell {
  readonly description: string;

  /**
   * @param client of the engine that runs the container
   * @param signal of the operation; ends running commands
   */
  constructor(
    private readonly client: () => Promise<Docker>,
    private readonly container: string,
    private readonly signal?: AbortSignal,
  ) {
    this.description = `container ${container}`;
  }

  async run(script: string, args: readonly string[], options: ShellRun): Promise<ShellResult> {
    const { deadlineMs, step } = options;
    const { signal } = this;
    const timeout = AbortSignal.timeout(deadlineMs);
    const end = signal ? AbortSignal.any([timeout, signal]) : timeout;
    // Docker cannot end a command that it executes, so `timeout` does. A detached session escapes
    // it.
    const seconds = String(Math.ceil(deadlineMs / 1000) + killMarginS);
    const command = ["timeout", "-s", "KILL", seconds, "sh", "-c", script, "sh", ...args];
    try {
      return await this.#execute(command, options, end);
    } catch (error) {
      if (error instanceof InstallError) throw error;
      const late = timeout.aborted ? `it did not end within ${deadlineMs / 1000} s` : undefined;
      const why = signal?.aborted === true ? "it was interrupted" : (late ?? reasonOf(error));
      throw new InstallError(step, `${step} on ${this.description}: ${why}`, undefined, {
        cause: error,
      });
    }
  }

  /** Opens a stream to an engine's socket by Docker's own command line in the container. */
  dialSocket(path: string): Promise<Duplex> {
    return this.#dial(["docker", "-H", `unix://${path}`, "system", "dial-stdio"]);
  }

  /** Opens a stream to a TCP port as seen from the container, by bash's /dev/tcp. */
  dialPort(address: string, port: number): Promise<Duplex> {
    return this.#dial(["bash", "-c", scripts["dial-port"], "bash", address, String(port)]);
  }

  async #dial(command: readonly string[]): Promise<Duplex> {
    const { stream } = await this.#start(command, true);
    const decoder = new FrameDecoder();
    pipeline(stream, decoder).catch(() => undefined);
    // @ts-expect-error Node.js documents this pair for its own streams too, and its types lack that.
    const dialled = Duplex.from({ readable: decoder, writable: stream });
    dialled.on("close", () => stream.destroy());
    return dialled;
  }

  /** Nothing to close: each command has its own stream. */
  close(): Promise<void> {
    return Promise.resolve();
  }

  async #execute(
    command: readonly string[],
    options: ShellRun,
    end: AbortSignal,
  ): Promise<ShellResult> {
    const { stdin, step, maxOutputBytes = outputBytesMax } = options;
    const started = this.#start(command, stdin !== undefined);
    started.then(
      // The deadline passed or the operation ended before the command started: nobody reads this
      // stream.
      ({ stream: late }) => end.aborted && late.destroy(),
      () => undefined,
    );
    const { exec, stream } = await abortable(started, end);
    const decoder = new FrameDecoder();
    const abandon = (): void => void stream.destroy(new Error("the command was given up"));
    end.addEventListener("abort", abandon, { once: true });
    try {
      const sent = stdin === undefined ? undefined : send(stdin, stream, exec);
      const [stdout] = await Promise.all([
        collect(decoder, maxOutputBytes, `${step} on ${this.description}`, step),
        pipeline(stream, decoder),
        sent,
      ]);
      return { code: await exitCode(exec, end), stdout, stderr: decoder.stderr };
    } finally {
      end.removeEventListener("abort", abandon);
      stream.destroy();
    }
  }

  async #start(
    command: readonly string[],
    stdin: boolean,
  ): Promise<{ readonly exec: Docker.Exec; readonly stream: Duplex }> {
    const docker = await this.client();
    const exec = await docker.getContainer(this.container).exec({
      Cmd: [...command],
      AttachStdin: stdin,
      AttachStdout: true,
      AttachStderr: true,
    });
    return { exec, stream: await exec.start({ hijack: true, stdin }) };
  }
}

/**
 * Sends the input. A program that ends without reading all of it is no error: its exit code tells
 * what happened. The engine keeps the stream open while input is still to come, so this asks
 * whether the program runs.
 */
async function send(
  stdin: NonNullable<ShellRun["stdin"]>,
  stream: Duplex,
  exec: Docker.Exec,
): Promise<void> {
  const source = stdin instanceof Readable ? stdin : Readable.from([stdin]);
  let watch: NodeJS.Timeout | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      source.once("error", reject);
      for (const event of ["finish", "close", "error"]) stream.once(event, resolve);
      const look = (): void => {
        exec.inspect().then(
          ({ Running }) => {
            if (!Running) resolve();
          },
          () => undefined,
        );
      };
      watch = setInterval(look, readerPollMs);
      source.pipe(stream);
    });
  } finally {
    clearInterval(watch);
    source.unpipe(stream);
    source.destroy();
    if (!stream.writableEnded) stream.end();
  }
}

async function collect(
  decoder: FrameDecoder,
  maxBytes: number,
  what: string,
  step: string,
): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let length = 0;
  for await (const chunk of decoder) {
    length += (chunk as Buffer).length;
    if (length > maxBytes)
      throw new InstallError(step, `${what}: its output is longer than ${maxBytes} bytes`);
    chunks.push(chunk as Buffer);
  }
  return Buffer.concat(chunks);
}

/** The stream may end shortly before the engine knows the exit code. */
async function exitCode(exec: Docker.Exec, end: AbortSignal): Promise<number> {
  for (;;) {
    const { Running, ExitCode } = await abortable(exec.inspect(), end);
    if (!Running && ExitCode !== null) return ExitCode;
    await sleep(inspectPollMs, undefined, { signal: end });
  }
}

async function abortable<T>(act: Promise<T>, signal: AbortSignal): Promise<T> {
  let stop: (() => void) | undefined;
  const aborted = new Promise<never>((_, reject) => {
    stop = () => {
      reject(new Error("the command was given up"));
    };
    if (signal.aborted) stop();
    else signal.addEventListener("abort", stop, { once: true });
  });
  try {
    return await Promise.race([act, aborted]);
  } finally {
    if (stop) signal.removeEventListener("abort", stop);
  }
}
