/**
 * A load balancer is a service whose environment has its settings. So each task tells them too, also
 * to an agent that has just started and has no master. Only this file reads and writes that form.
 */
import { list, object, type StoredOf, whole } from "../definition/field";
import { readStored } from "../definition/read";
import { balancerFields, errorAlertField, httpsPortFields } from "./definition";
import { port } from "./listener";

type Env = Readonly<Record<string, string>>;

/** The programs in a load balancer's container know these names. */
export const balancerVariables = {
  settings: "COVEY_LOAD_BALANCER",
  statusToken: "COVEY_STATUS_TOKEN",
  routeOptions: "HAPROXY_ROUTE_OPTIONS",
  reportsSocket: "HAPROXY_REPORTS_SOCKET",
} as const;

const keptFields = {
  ...balancerFields,
  listeners: list({ ...balancerFields.listeners, default: [] }),
  https: object({ optional: true, fields: httpsPortFields }),
  /** The listeners with `loopback` may have ports of `https` too. */
  loopbackPorts: list({ of: whole(port), default: [], max: balancerFields.listeners.max + 1 }),
  /** Version 0.5.0 has stored it here. */
  errorAlert: errorAlertField,
} as const;

export interface Balancer {
  /** They have no passwords. */
  readonly settings: StoredOf<typeof keptFields>;
  /** Whoever has it may read what each server has answered. */
  readonly statusToken: string | undefined;
  /** The options of the servers that the agent adds. undefined: it serves no domains. */
  readonly routeOptions: string | undefined;
  /** A socket in the container, whose last client gets the counts of requests. undefined: it counts none. */
  readonly reportsSocket: string | undefined;
}

const known = new WeakMap<Env, Balancer | undefined>();

/** undefined: the service or the task is no load balancer. */
export function balancerOf({ env }: { readonly env?: Env | undefined }): Balancer | undefined {
  const text = env?.[balancerVariables.settings];
  if (!env || text === undefined) return undefined;
  if (known.has(env)) return known.get(env);
  const settings = settingsIn(text);
  const balancer = settings && {
    settings,
    statusToken: env[balancerVariables.statusToken],
    routeOptions: env[balancerVariables.routeOptions],
    reportsSocket: env[balancerVariables.reportsSocket],
  };
  known.set(env, balancer);
  return balancer;
}

/** A user may give any service the variable, with any text. */
function settingsIn(text: string): Balancer["settings"] | undefined {
  try {
    const camelCase = (name: string): string =>
      name.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());
    const found: unknown = JSON.parse(text, (_, value: unknown) => withKeys(value, camelCase));
    return readStored(keptFields, found);
  } catch {
    return undefined;
  }
}

/** @param settings they have the names of Terraform's attributes, which agents of 0.5.0 expect */
export function balancerEnv(
  settings: object = {},
  parts: Partial<Omit<Balancer, "settings">> = {},
): Record<string, string> {
  const text = JSON.stringify(settings, (name, value: unknown) =>
    name === "users" || name === "password" ? undefined : withKeys(value, (key) => key),
  );
  const given = Object.entries({ ...parts, settings: text }).flatMap(([part, value]) =>
    value === undefined ? [] : [[balancerVariables[part as keyof Balancer], value] as const],
  );
  return Object.fromEntries(given);
}

/** The keys are sorted, because another order would replace all instances. */
function withKeys(value: unknown, rename: (key: string) => string): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return Object.fromEntries(entries.map(([key, one]) => [rename(key), one]));
}

/** Of a service's shared ports, those that the firewall leaves open, because clients come there. */
export function listenersOf(spec: { readonly env: Env }, sharedPorts: readonly number[]): number[] {
  const { settings } = balancerOf(spec) ?? {};
  if (!settings) return [];
  const closed = [settings.stats?.port, ...settings.loopbackPorts];
  return sharedPorts.filter((one) => !closed.includes(one));
}

export type ErrorAlert = Omit<StoredOf<typeof errorAlertField.fields>, "enabled">;

/** undefined: the service is no load balancer that raises the problem `requests-fail`. */
export function errorAlertOf(spec: {
  readonly env: Env;
  readonly errorAlert?: Balancer["settings"]["errorAlert"];
}): ErrorAlert | undefined {
  const balancer = balancerOf(spec);
  if (balancer?.reportsSocket === undefined) return undefined;
  const given = spec.errorAlert ?? balancer.settings.errorAlert ?? {};
  const { enabled, ...alert } = readStored(errorAlertField.fields, given);
  return enabled === false ? undefined : alert;
}
