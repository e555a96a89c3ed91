import { balancerAttributesVariable, balancerStatus } from "@covey/agent/contract";

/** The settings of a load balancer that determine its HAProxy configuration. */
export interface Balancing {
  readonly name: string;
  readonly cpus: number;
  readonly address: string;
  readonly listeners: readonly Listener[];
  readonly check: boolean;
  readonly max_servers: number;
  readonly max_connections: number;
  readonly connect_timeout_ms: number;
  readonly client_timeout_ms: number;
  readonly server_timeout_ms: number;
  readonly keep_alive_timeout_ms: number;
  readonly stream_timeout_ms?: number | null;
  readonly drain_ms: number;
  readonly retries?: number | null;
  readonly repeat_requests?: boolean | null;
  readonly max_header_bytes?: number | null;
  readonly stats: Stats | null;
  readonly https?: Https | null;
  readonly serves_domains?: boolean | null;
  readonly access_log?: boolean | null;
  readonly request_figures?: boolean | null;
  readonly error_alert?: { readonly enabled?: boolean | null } | null;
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

/** Which clients may send requests, and how many. A rule's setting replaces its listener's. */
export interface Guards {
  readonly allow?: readonly string[] | null;
  readonly users?: Readonly<Record<string, string>> | null;
  readonly rate_limit?: { readonly requests: number; readonly per_ms: number } | null;
}

export interface Listener extends Guards {
  readonly port: number;
  /** `http` or `tcp`. */
  readonly mode: string;
  readonly service: string | null;
  readonly rules: readonly Rule[] | null;
  readonly balance: string;
  readonly sticky: boolean;
  readonly loopback?: boolean | null;
  readonly tls?: boolean | null;
  readonly http2?: boolean | null;
  readonly gzip?: boolean | null;
  readonly strip_authorization?: boolean | null;
  readonly accept_proxy?: readonly string[] | null;
  readonly trust_proxy?: { readonly from: readonly string[]; readonly header: string } | null;
  /** `v1` or `v2`. */
  readonly send_proxy?: string | null;
}

export interface Rule extends Guards {
  readonly host: string | null;
  readonly path_prefix: string | null;
  readonly service: string;
  readonly http2?: boolean | null;
}

export interface Stats {
  readonly port: number;
  readonly user: string | null;
  readonly password: string | null;
}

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
  statusToken: balancerStatus.tokenVariable,
  /** Set by the instance's program, from the secrets that the cluster has added. */
  thumbprint: "COVEY_ACME_THUMBPRINT",
  issued: "COVEY_CERTIFICATE",
  /** The attributes without their secrets, for refreshes and imports. */
  attributes: balancerAttributesVariable,
} as const;

/**
 * Each instance gets its own port, so that a check asks the new instance and not the one that it
 * replaces.
 */
export const statusPort = balancerStatus.port;
export const statusPath = "/healthz";

/** The secret with the users and passwords of basic authentication. */
export const usersSecret = "users.cfg";

/** The user of the statistics page, unless the program names one. */
export const statsUser = "admin";
