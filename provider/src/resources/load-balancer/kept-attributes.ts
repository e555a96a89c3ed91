/**
 * Attributes that cannot be read back from HAProxy's configuration. The service's environment keeps
 * them for refreshes and imports, without passwords and keys.
 */
import type { ServiceView } from "@covey/agent/contract";
import { modelOf } from "../defined/convert";
import { variables } from "./balancing";
import type { Guards } from "./balancing";
import { acmeFields } from "./https-schema";
import { frontendsOf } from "./ports";
import type { LoadBalancerModel } from "./schema";

const names = [
  "address",
  "listeners",
  "check",
  "max_servers",
  "max_connections",
  "drain_ms",
  "connect_timeout_ms",
  "client_timeout_ms",
  "server_timeout_ms",
  "keep_alive_timeout_ms",
  "stats",
] as const;

type Kept = Pick<LoadBalancerModel, (typeof names)[number] | keyof typeof noOptions | "https">;

/** These attributes are kept only if they are set. */
export const noOptions = {
  stream_timeout_ms: null,
  max_header_bytes: null,
  retries: null,
  repeat_requests: null,
  serves_domains: null,
  access_log: null,
  request_figures: null,
  error_alert: null,
};
const noRuleOptions = { allow: null, users: null, rate_limit: null, http2: null };
export const noListenerOptions = {
  ...noRuleOptions,
  strip_authorization: null,
  loopback: null,
  tls: null,
  gzip: null,
  accept_proxy: null,
  trust_proxy: null,
  send_proxy: null,
};

export function keptText({ stats, https, ...model }: LoadBalancerModel): string {
  const shown = { ...model, stats: stats && { ...stats, password: null } };
  const local = frontendsOf({ ...model, https }).filter(({ listener }) => listener.loopback);
  const kept = {
    ...Object.fromEntries(names.map((name) => [name, shown[name]])),
    ...Object.fromEntries(
      Object.entries(model).filter(([name, value]) => name in noOptions && value !== null),
    ),
    ...(https && { https: { port: https.port, http_port: https.http_port } }),
    // No attribute: the nodes' firewalls read it.
    ...(local.length > 0 && { loopback_ports: local.map(({ port }) => port) }),
  };
  return JSON.stringify(kept, (name, value: unknown) => {
    if (name === "users" || (value === null && name in noListenerOptions)) return undefined;
    if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
    // Another order would replace all instances.
    return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
  });
}

/**
 * The attributes of the cluster's service. Secrets come from `state`, because the cluster shows only
 * their digests. undefined: the service is not a load balancer.
 */
export function readKept(spec: ServiceView["spec"], state: LoadBalancerModel): Kept | undefined {
  const found = parse(spec.env[variables.attributes] ?? "");
  if (!found) return undefined;
  const { stats, https, listeners } = found;
  return {
    ...noOptions,
    ...found,
    stats: stats && { ...stats, password: state.stats?.password ?? null },
    listeners: listeners.map((listener, index) => {
      const prior = state.listeners[index];
      const rules = listener.rules?.map((rule, at) => withUsers(rule, prior?.rules?.[at]));
      return { ...noListenerOptions, ...withUsers(listener, prior), rules: rules ?? null };
    }),
    https: https
      ? {
          ...https,
          ...modelOf(acmeFields, spec.certificate ?? spec.servesDomains ?? {}, state.https),
          certificates: state.https?.certificates ?? null,
        }
      : null,
  };
}

function withUsers<T extends Guards>(found: T, prior: Guards | undefined): T {
  return { ...noRuleOptions, ...found, users: prior?.users ?? null };
}

function parse(text: string): Kept | undefined {
  try {
    const found = JSON.parse(text) as Kept & { loopback_ports?: unknown };
    delete found.loopback_ports;
    return names.every((name) => name in found) ? found : undefined;
  } catch {
    return undefined;
  }
}
