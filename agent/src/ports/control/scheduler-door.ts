import type { AgentControl, MasterControl } from "../control";
import type { Deed } from "./watch";

/** A request to the scheduler API. Its token, method and size have been checked. */
export interface SchedulerRequest {
  readonly mediaType: "application/json" | "application/x-protobuf";
  readonly body: Buffer;
  /** The query of its URL with the '?', or ''. */
  readonly search: string;
  /** The request's `Accept` header. undefined: anything. */
  readonly accept: string | undefined;
  /** The request's `Mesos-Stream-Id` header. */
  readonly streamId: string | undefined;
  /** The name under which the sender has authenticated. undefined: none. */
  readonly principal: string | undefined;
  /** The image for commands that name none. undefined: such commands are refused. */
  readonly commandImage: string | undefined;
  readonly from: string;
}

export interface SchedulerAnswer {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | Buffer;
}

/** A streamed answer: events for one scheduler. */
export interface EventStream {
  /**
   * Sends the record as one chunk, because clients depend on that. Dropped after the stream has
   * ended.
   */
  write(record: Buffer): void;
  /** Bytes written that the client has not taken yet. */
  queuedBytes(): number;
  /** Ends the stream after everything written. */
  end(): void;
  /** Ends the stream at once and drops what is queued. */
  cut(): void;
}

/** The sender of a request, and the way to answer it with a stream. */
export interface SchedulerCaller {
  /** Whether the connection has already ended. */
  gone(): boolean;
  /**
   * Answers 200. `closed` is called once, however the stream ends, and never from within a call of
   * this port.
   */
  open(headers: Readonly<Record<string, string>>, closed: () => void): EventStream;
}

/** This agent, with the rights of the caller. */
export interface AskedAgent {
  readonly agent: AgentControl;
  /**
   * Throws ControlError `forbidden` if the caller does not operate the cluster. `what` completes
   * the sentence "may not ...".
   */
  demandOperator(what: string): void;
  /** Changes this agent, with an entry in the audit log. */
  audited(deed: Deed, action: () => void): Promise<void>;
  /**
   * Throws ControlError `forbidden` if the caller may not read the output of this task, which runs
   * or ran here.
   */
  demandTask(id: string): void;
}

/** The cluster, for one request. Only the acting master is asked. */
export interface SchedulerCluster extends AskedAgent {
  readonly master: MasterControl;
}

/** Mesos' v1 scheduler API or operator API, independent of the HTTP server. */
export interface SchedulerDoor {
  /** Resolves with undefined if the answer is a stream. */
  answer(
    request: SchedulerRequest,
    cluster: SchedulerCluster,
    caller: SchedulerCaller,
  ): Promise<SchedulerAnswer | undefined>;
  /**
   * Answers a request that names this agent (`at` in its URL), which may not be the master.
   * undefined: there are no such requests.
   */
  answerHere?(request: SchedulerRequest, asked: AskedAgent): Promise<SchedulerAnswer>;
  /** Ends all streams. */
  close(): void;
}
