import Docker from "dockerode";
import { errorMessage } from "../../../model/error-message";
import { nameDockerApi } from "../../../model/node/docker-api";
import { DeadlineExceeded, withDeadline } from "./deadline";
import { containerErrorOf, deadlineError } from "./docker-fault";
import type { Operation } from "./docker-fault";

export interface EngineOptions {
  /** Path of Docker's unix socket. */
  readonly socket: string;
  readonly node: string;
  /** Deadline of one call; default 30 s. */
  readonly deadlineMs?: number | undefined;
}

interface DialOptions {
  readonly query?: Readonly<Record<string, string>>;
  readonly post?: object;
  readonly stream?: boolean;
}

export function connectEngine(options: EngineOptions): {
  readonly docker: Docker;
  readonly engine: EngineCalls;
} {
  // Set explicitly, or DOCKER_HOST and DOCKER_CLIENT_TIMEOUT in the agent's environment would win.
  const docker = new Docker({
    socketPath: options.socket,
    host: undefined,
    protocol: "http",
    timeout: undefined,
  });
  nameDockerApi(docker);
  const { socket, node, deadlineMs = 30_000 } = options;
  return { docker, engine: new EngineCalls(docker, { socket, node, deadlineMs }) };
}

/**
 * Calls one engine. Each call has a deadline, and fails with a ContainerError that names the
 * operation.
 */
export class EngineCalls {
  private pinging: Promise<string | undefined> | undefined;

  constructor(
    private readonly docker: Docker,
    private readonly options: EngineOptions & { readonly deadlineMs: number },
  ) {}

  /**
   * Returns why the engine does not answer; undefined: it does. Simultaneous calls share one ping.
   */
  ping(deadlineMs: number): Promise<string | undefined> {
    this.pinging ??= this.call("ping", (signal) => this.dial("/_ping", signal), { deadlineMs })
      .then(() => undefined, errorMessage)
      .finally(() => (this.pinging = undefined));
    return this.pinging;
  }

  async call<T>(
    doing: string,
    /** Each call of `goesOn` starts the deadline anew. */
    run: (signal: AbortSignal, goesOn: () => void) => Promise<T>,
    about: { readonly image?: string; readonly deadlineMs?: number } = {},
  ): Promise<T> {
    const { socket, node } = this.options;
    const deadlineMs = about.deadlineMs ?? this.options.deadlineMs;
    const operation: Operation = { doing, image: about.image, socket, node, deadlineMs };
    try {
      return await withDeadline(deadlineMs, run);
    } catch (error) {
      throw error instanceof DeadlineExceeded
        ? deadlineError(operation, error)
        : containerErrorOf(error, operation);
    }
  }

  /** Makes a POST without a body, whose connection then carries a container's streams. */
  hijack(path: string, query: object, abortSignal: AbortSignal): Promise<unknown> {
    // dockerode's `attach` sends its options as a body too, and the container reads that as input.
    const what = { path: `${path}?`, options: { _query: query }, file: Buffer.alloc(0) };
    return this.send({ ...what, method: "POST", abortSignal, hijack: true, isStream: true });
  }

  /**
   * Makes one HTTP call, where dockerode has no method that can be aborted: GET with `query`, or
   * POST of `post`. With `stream` the caller reads the answer. (A query in the path of a GET would
   * lose its last character: docker-modem takes that for the `?` that it expects there.)
   */
  dial(
    path: string,
    abortSignal: AbortSignal,
    { query, post, stream = false }: DialOptions = {},
  ): Promise<unknown> {
    const method = post ? "POST" : "GET";
    const what = query ? { path: `${path}?`, options: { _query: query } } : { path, options: post };
    return this.send({ ...what, method, abortSignal, isStream: stream });
  }

  private send(request: object): Promise<unknown> {
    const statusCodes = { 200: true, 201: true };
    const modem = this.docker.modem as {
      dial(request: object, done: (error: Error | null, answer: unknown) => void): void;
    };
    return new Promise((resolve, reject) => {
      modem.dial({ ...request, statusCodes }, (error, answer) => {
        if (error) reject(error);
        else resolve(answer);
      });
    });
  }
}
