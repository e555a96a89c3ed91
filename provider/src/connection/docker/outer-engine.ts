import type Docker from "dockerode";
import { AnswerQueue } from "../answer-queue";
import { connectEngine, dialAgent } from "../engine";
import type { Dial } from "../engine";
import { InstallError, reasonOf } from "../install-error";
import { clientOptions } from "./engine-client";
import type { EngineTls } from "./engine-client";
import type { EngineAddress } from "./engine-address";

const callDeadlineMs = 30_000;

export interface OuterEngineOptions {
  /** The address as the user wrote it, for messages. */
  readonly text: string;
  readonly address: EngineAddress;
  readonly tls: EngineTls;
  /** For an address of kind `ssh`: gives a stream to the engine's socket. */
  readonly dial?: Dial | undefined;
  /** The operation's interrupt; ends running calls. */
  readonly signal?: AbortSignal | undefined;
}

/**
 * The engine that runs the nodes' containers. Every call has a deadline and a step that errors
 * name.
 */
export class OuterEngine {
  #docker: Promise<Docker> | undefined;

  constructor(private readonly options: OuterEngineOptions) {}

  get description(): string {
    return this.options.text;
  }

  get signal(): AbortSignal | undefined {
    return this.options.signal;
  }

  /** Whether data travels over a network to the engine. */
  get isRemote(): boolean {
    return this.options.address.kind !== "unix";
  }

  client(): Promise<Docker> {
    const { address, tls, dial } = this.options;
    const overSsh = dial === undefined ? undefined : dialAgent(dial);
    return (this.#docker ??= connectEngine(clientOptions(address, tls, overSsh)));
  }

  /**
   * @param act gets a signal that ends its own background calls once nobody waits for them
   * @param deadlineMs begins anew whenever the engine answers another call
   * @throws InstallError if the engine refuses, does not answer in time, or the operation is
   * interrupted
   */
  async call<T>(
    step: string,
    act: (docker: Docker, abandoned: AbortSignal) => Promise<T>,
    deadlineMs = callDeadlineMs,
  ): Promise<T> {
    const abandon = new AbortController();
    try {
      this.signal?.throwIfAborted();
      const docker = await this.client();
      const queue = AnswerQueue.of(this.description);
      return await queue.answerOf(act(docker, abandon.signal), deadlineMs, this.signal);
    } catch (error) {
      if (error instanceof InstallError) throw error;
      const why = this.signal?.aborted === true ? "it was interrupted" : reasonOf(error);
      throw new EngineRefusal(step, `Docker at ${this.description}: ${why}`, error);
    } finally {
      abandon.abort();
    }
  }

  /** undefined: the engine answers that it does not exist. */
  async find<T>(step: string, act: (docker: Docker) => Promise<T>): Promise<T | undefined> {
    try {
      return await this.call(step, act);
    } catch (error) {
      if (statusOf(error) === 404) return undefined;
      throw error;
    }
  }
}

/** A failed call. `status` is the HTTP status; undefined: the engine did not answer. */
class EngineRefusal extends InstallError {
  readonly status: number | undefined;

  constructor(step: string, message: string, cause: unknown) {
    super(step, message, "docker", { cause });
    const status = (cause as { statusCode?: unknown }).statusCode;
    this.status = typeof status === "number" ? status : undefined;
  }
}

export function statusOf(error: unknown): number | undefined {
  return error instanceof EngineRefusal ? error.status : undefined;
}
