import { type balancerFields, balancerStatus } from "@covey/agent/contract";
import type { DefinedModel } from "../defined/attributes";

type Attributes = DefinedModel<typeof balancerFields>;
type OfListener = Attributes["listeners"][number];
type OfRule = NonNullable<OfListener["rules"]>[number];

/** An attribute that may be null may also be absent, unless it is one of `Kept`. */
type Sparse<T, Kept extends keyof T> = Partial<T> &
  Pick<T, Kept | { [K in keyof T]: null extends T[K] ? never : K }[keyof T]>;

/** The settings of a load balancer that determine its HAProxy configuration. */
export interface Balancing extends Sparse<Omit<Attributes, "listeners">, "stats"> {
  readonly listeners: readonly Listener[];
  readonly name: string;
  readonly cpus: number;
  readonly https?: Https | null;
}

export interface Https {
  readonly port: number;
  readonly http_port: number;
  readonly domains: readonly string[] | null;
  readonly certificates: readonly OwnCertificate[] | null;
}

export interface OwnCertificate {
  readonly certificate: string;
  readonly key: string;
}

export interface Listener extends Sparse<Omit<OfListener, "rules">, "service"> {
  readonly rules: readonly Rule[] | null;
}
export type Rule = Sparse<OfRule, "host" | "path_prefix">;
export type Stats = NonNullable<Balancing["stats"]>;
/** Which clients may send requests, and how many. A rule's setting replaces its listener's. */
export type Guards = Pick<Rule, "allow" | "users" | "rate_limit">;

/**
 * How long a replaced instance may keep its open connections while its successor listens: a change
 * of rules must not cut them. An instance that ends for good has `drain_ms`.
 */
export const lingersForMs = 4 * 3_600_000;

/** Environment variables of an instance. */
export const variables = {
  config: "HAPROXY_CONFIG",
  drainMs: "HAPROXY_DRAIN_MS",
  /** The instance's program and that of its request log are too long for a word of the entrypoint. */
  program: "HAPROXY_PROGRAM",
  requestLog: "HAPROXY_REQUEST_LOG",
  /** Set by the instance's program, from the secrets that the cluster has added. */
  thumbprint: "COVEY_ACME_THUMBPRINT",
  issued: "COVEY_CERTIFICATE",
} as const;

/**
 * Each instance gets its own port, so that a check asks the new instance and not the one that it
 * replaces.
 */
export const statusPort = balancerStatus.port;
export const statusPath = balancerStatus.healthPath;

/** The secret with the users and passwords of basic authentication. */
export const usersSecret = "users.cfg";

/** The user of the statistics page, unless the program names one. */
export const statsUser = "admin";
