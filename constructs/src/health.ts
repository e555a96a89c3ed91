import { checked, listOf, mapOf } from "./late";
import { inFull, type Units, type Written } from "./written";

/** How often an instance is checked, and how many failures are tolerated. */
export interface HealthOptions {
  /** Name of the port to check. @default the service's first port */
  readonly port?: string;
  /** Pause between two checks. @default 1000 */
  readonly intervalMs?: number;
  /** A check without an answer in this time has failed. @default 1000 */
  readonly timeoutMs?: number;
  /**
   * How long a start may take. Until its first success, an instance is not replaced within this time.
   * @default 300000
   */
  readonly graceMs?: number;
  /**
   * An instance that has failed for this long is replaced, but only when the successor of the one
   * before it has started.
   * @default 120000
   */
  readonly replaceAfterMs?: number;
  /**
   * In place of `replaceAfterMs`: failures in a row after which the instance is replaced at once, even
   * together with all others.
   * @default none
   */
  readonly maxFailures?: number;
  /** Successes in a row after which an instance counts as healthy (again). @default 1 */
  readonly minSuccesses?: number;
  /**
   * Failures in a row after which an instance leaves DNS. A port that refuses connections leaves at
   * once.
   * @default 3
   */
  readonly minFailures?: number;
}

export interface HttpHealthOptions extends HealthOptions {
  /**
   * Headers of the request, such as `Host`. Everybody who may see the service sees them.
   * @default none
   */
  readonly headers?: Readonly<Record<string, string>>;
}

/** A command needs no port. */
export type CommandHealthOptions = Omit<HealthOptions, "port">;

type HealthKind = "http" | "tcp" | "grpc" | "command";

/** A check that tells whether an instance works. Only healthy instances are in DNS. */
export class Health {
  private constructor(
    readonly kind: HealthKind,
    /** The check as configuration of the Terraform resource. */
    readonly asked: HealthQuestion,
    readonly options: HealthOptions,
  ) {}

  /**
   * An instance is healthy if a GET of `path` is answered with a status from 200 to 399.
   * @throws Error unless `path` starts with '/'
   */
  static http<Text extends string>(
    path = "/",
    { headers, ...options }: Written<HttpHealthOptions, Text> = {},
  ): Health {
    const refusal = (): Error => new Error(`Health.http("${path}"): the path must start with '/'`);
    const http = checked(path, (known) => known.startsWith("/"), refusal);
    const asked = { http, ...(headers && { headers: mapOf(headers) }) };
    return new Health("http", asked, checkedTimes(options));
  }

  /** An instance is healthy if it accepts a connection. */
  static tcp<Text extends string>(options: Written<HealthOptions, Text> = {}): Health {
    return new Health("tcp", { tcp: true }, checkedTimes(options));
  }

  /**
   * An instance is healthy if `grpc.health.v1.Health` answers SERVING.
   * @param service '' for the server as a whole
   */
  static grpc<Text extends string>(
    service = "",
    options: Written<HealthOptions, Text> = {},
  ): Health {
    return new Health("grpc", { grpc: service }, checkedTimes(options));
  }

  /**
   * An instance is healthy if this command, run in its container, exits with 0.
   * @throws Error if the command is empty
   */
  static command<Text extends string>(
    words: readonly string[],
    options: Written<CommandHealthOptions, Text> = {},
  ): Health {
    if (words.length === 0) throw new Error("Health.command([]): must say what is run");
    return new Health(
      "command",
      { command: listOf("Health.command", words) },
      checkedTimes(options),
    );
  }
}

interface HealthQuestion {
  readonly http?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly tcp?: boolean;
  readonly grpc?: string;
  readonly command?: string[];
}

const least: Readonly<Record<Exclude<keyof HealthOptions, "port">, number>> = {
  intervalMs: 100,
  timeoutMs: 50,
  graceMs: 0,
  replaceAfterMs: 0,
  maxFailures: 1,
  minSuccesses: 1,
  minFailures: 1,
};

const units: Units<HealthOptions> = {
  intervalMs: "time",
  timeoutMs: "time",
  graceMs: "time",
  replaceAfterMs: "time",
};

function checkedTimes(written: Written<HealthOptions, string>): HealthOptions {
  const options = inFull("Health", written, units);
  for (const name of Object.keys(least) as (keyof typeof least)[]) {
    checked(
      options[name],
      (known) => known === undefined || (Number.isInteger(known) && known >= least[name]),
      () =>
        new RangeError(
          `Health: ${name} is ${options[name]}, must be a whole number, ${least[name]} or more`,
        ),
    );
  }
  if (options.replaceAfterMs !== undefined && options.maxFailures !== undefined)
    throw new Error(
      "Health: replaceAfter and maxFailures both say when an instance is replaced; leave out one of the two",
    );
  return options;
}
