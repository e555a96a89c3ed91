import type { AgentControl, MasterControl } from "../control";

/** A request to Marathon's REST API, at the master. Its sender is known. */
export interface MarathonRequest {
  readonly method: string;
  /** The parts of its path below `/v2/`, decoded and without empty ones. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  /** undefined: it has none. */
  readonly body: unknown;
  readonly accept: string | undefined;
  /** The sender's principal. undefined: it used the cluster's own token. */
  readonly caller: string | undefined;
  /** The image for apps that name none. undefined: the cluster's. */
  readonly commandImage: string | undefined;
  /** `HOST:PORT` of the `covey mesos-door` through which it came. */
  readonly doorAddress: string | undefined;
  /** Each command checks the sender's rights. */
  readonly master: MasterControl;
  readonly agent: AgentControl;
}

export interface MarathonAnswer {
  /** Default: 200, or 204 without a body and a stream. */
  readonly status?: number;
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** Server-sent events. The signal ends them when the client or the master has gone. */
  readonly stream?: (signal: AbortSignal) => AsyncIterable<string>;
}

/** Marathon's REST API, independent of the HTTP server. */
export interface MarathonDoor {
  /** Throws ControlError. */
  answer(request: MarathonRequest): Promise<MarathonAnswer>;
}
