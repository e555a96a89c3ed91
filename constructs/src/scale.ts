import type { Duration } from "./duration";
import type { ServiceScale, ServiceScaleOn } from "./generated/service";

/** The load by which a service autoscales. */
export class Load {
  /** Requests through all load balancers. For a TCP listener, connections count. */
  static requests(perSecondAndInstance: number): Load {
    return new Load({ kind: "requests", each: perSecondAndInstance });
  }

  /** @param part how much of its `cpus` each instance should use, such as 0.7 */
  static cpu(part: number): Load {
    return new Load({ kind: "cpu", each: part });
  }

  /**
   * A number that a service reports at this path of its first port, or by its `loadCommand`.
   * @param each how much of that number one instance carries
   */
  static from(service: string | { readonly name: string }, path: string, each = 1): Load {
    const name = typeof service === "string" ? service : service.name;
    return new Load({ kind: "report", service: name, path, each }, typeof service === "string");
  }

  private constructor(
    readonly source: ServiceScaleOn,
    private readonly isByName = false,
  ) {}

  /** For a scope, in which a service's name lacks the prefix. @internal */
  resolved(wholeName: (name: string) => string): Load {
    const { service } = this.source;
    if (!this.isByName || service === undefined) return this;
    return new Load({ ...this.source, service: wholeName(service) });
  }
}

/** The range within which a number autoscales. */
export interface Range {
  /** The fewest instances. */
  readonly min: number;
  /** The most instances. */
  readonly max: number;
  /**
   * The number shrinks when the load has been lower for this long.
   * @default 5 minutes, and 30 s for the workers of Spark and YARN
   */
  readonly downAfter?: Duration;
}

export interface Scale extends Range {
  /**
   * The load that drives autoscaling.
   * @default with `yields`, the service uses spare capacity for up to `max` instances
   */
  readonly on?: Load;
}

/** @throws Error that begins with `title` if `on` is no `Load` */
export function scaleConfig(title: string, { min, max, on, downAfter }: Scale): ServiceScale {
  if (on !== undefined && !(on instanceof Load))
    throw new Error(
      `${title}: scale.on must come from Load.requests, Load.cpu, Load.from or a queue's backlog, such as Load.requests(50)`,
    );
  return {
    min,
    max,
    ...(on && { on: on.source }),
    ...(downAfter && { downAfterMs: downAfter.toMilliseconds() }),
  };
}

/** Tells a range from the other forms of a system's number of workers. */
export function isRange(count: unknown): count is Range {
  return typeof count === "object" && count !== null && "min" in count && "max" in count;
}
