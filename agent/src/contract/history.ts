/** What the nodes remember of the last week: ended instances, processors, memory and requests. */

export interface EndedInstance {
  readonly task: string;
  readonly node: string;
  /** `stopped`: Covey ended it. `lost`: nobody recorded its end, as when its node has died. */
  readonly outcome: "failed" | "stopped" | "lost";
  /** When it ended. For a lost one: when its output was last copied. */
  readonly atMs: number;
  /** How long it had run by then. */
  readonly ranMs: number;
  readonly exitCode?: number | undefined;
}

/** `GET /v1/services/NAME/ended` */
export interface EndedView {
  /** Those whose output is kept, the newest first. */
  readonly instances: readonly EndedInstance[];
  /** Living nodes that did not answer. What only they keep is missing. */
  readonly silent: readonly string[];
}

/**
 * `cpus` and `memMiB` are means over one step. The others are the highest sample, and for a service
 * the sum of each node's highest. Memory is without the file cache that can be reclaimed.
 */
export interface UsageFigures {
  readonly cpus: number;
  readonly memMiB: number;
  readonly peakMemMiB: number;
  readonly reservedCpus: number;
  readonly reservedMemMiB: number;
  /** The number of tasks that the figures cover. */
  readonly tasks: number;
}

export interface UsagePoint extends UsageFigures {
  /** The beginning of the step. */
  readonly atMs: number;
}

/** The HTTP requests that load balancers have passed to a service in some period. */
export interface RequestFigures {
  readonly requests: number;
  /** The requests whose status was 500 or above, from the service or from the load balancer. */
  readonly errors: number;
  /** Half of the responses began within this time. It is estimated from a histogram. */
  readonly p50Ms: number;
  /** As `p50Ms`, for 95 % of the responses. */
  readonly p95Ms: number;
}

export interface RequestPoint extends RequestFigures {
  /** The beginning of the step. */
  readonly atMs: number;
}

/** `GET /v1/requests` */
export interface RequestsView {
  /** The services that had requests in the last 60 to 75 seconds, the busiest first. */
  readonly services: readonly (RequestFigures & {
    readonly service: string;
    readonly perSecond: number;
  })[];
  /** Living nodes that did not answer. The requests at their load balancers are missing. */
  readonly silent: readonly string[];
}

export type UsageRange = "day" | "week";

/** `GET /v1/nodes/NAME/usage` and `GET /v1/services/NAME/usage` */
export interface UsageView {
  readonly fromMs: number;
  readonly toMs: number;
  readonly stepMs: number;
  /** The oldest first. A step in which nothing was measured has no point. */
  readonly points: readonly UsagePoint[];
  /** A service's requests, the oldest first. A step without requests has no point. */
  readonly requests?: readonly RequestPoint[] | undefined;
  /** Living nodes that did not answer. What only they keep is missing. */
  readonly silent: readonly string[];
}
