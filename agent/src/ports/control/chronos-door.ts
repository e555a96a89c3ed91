import type { MasterControl } from "../control";

/** A request to Chronos' REST API. Its sender is known. */
export interface ChronosRequest {
  readonly method: string;
  /** The parts of its path below `/v1/scheduler/`, decoded. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
  /** undefined: it has none. */
  readonly body: unknown;
  /** `HOST:PORT` at which the sender reaches the master. */
  readonly leader: string;
  /** The image for jobs that name none. undefined: the cluster's. */
  readonly commandImage: string | undefined;
}

/** Chronos' REST API, independent of the HTTP server. */
export interface ChronosDoor {
  /**
   * Resolves with the answer's body, a text or an object for JSON; undefined is answered by 204.
   * Throws ControlError.
   */
  answer(request: ChronosRequest, master: MasterControl): Promise<unknown>;
}
