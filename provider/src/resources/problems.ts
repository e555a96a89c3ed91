import { ApiError, UnreachableError } from "../client";
import { PluginError } from "../plugin";
import type { Path } from "../plugin";

/** Refusals that end by themselves once the cluster has a master and its Consul works. */
const passing: ReadonlySet<string> = new Set([
  "no-master",
  "recovering",
  "store-unavailable",
  "deposed",
]);

export function isPassing(error: unknown): boolean {
  return error instanceof ApiError && passing.has(error.problem.code);
}

/** Whether a failed write may still have been carried out. Most refusals say that it was not. */
export function mayHaveBeenDone(error: unknown): boolean {
  const refused =
    error instanceof ApiError && !["store-unavailable", "internal"].includes(error.problem.code);
  return !refused;
}

const fieldNames: Readonly<Record<string, string>> = {
  memMiB: "memory_mib",
  memLimitMiB: "memory_limit_mib",
  secretEnv: "secret_env",
  diskMiB: "disk_mib",
  containerPort: "container_port",
  hostPort: "host_port",
  killGraceMs: "kill_grace_ms",
  sharedPorts: "shared_ports",
  publicSharedPorts: "public_shared_ports",
  intervalMs: "interval_ms",
  timeoutMs: "timeout_ms",
  graceMs: "grace_ms",
  maxFailures: "max_failures",
  path: "http",
};

/**
 * Translates a field of the API, `ports[0].containerPort`, to the attribute's path: `ports`, 0,
 * `container_port`.
 */
export function attributePath(field: string | undefined): Path {
  if (field === undefined) return [];
  return [...field.matchAll(/([^.[\]]+)|\[(\d+)\]/g)].map(([, name, index]) =>
    index === undefined ? (fieldNames[name ?? ""] ?? name ?? "") : Number(index),
  );
}

/**
 * Turns the cluster's answer into a diagnostic at the attribute that caused it. Other errors are
 * returned unchanged.
 */
export function explainedApiError(summary: string, error: unknown): unknown {
  if (error instanceof ApiError) {
    const { detail, field, rule } = error.problem;
    const why = rule === undefined ? "" : ` Rule: ${rule}.`;
    return new PluginError(summary, `${sentence(detail)}${why}`, attributePath(field), {
      cause: error,
    });
  }
  if (error instanceof UnreachableError)
    return new PluginError(summary, sentence(error.message), [], { cause: error });
  return error;
}

/** Runs a call to the cluster, and reports its errors under this summary. */
export async function told<T>(summary: string, call: () => Promise<T>): Promise<T> {
  try {
    return await call();
  } catch (error) {
    throw explainedApiError(summary, error);
  }
}

export function sentence(text: string): string {
  const capital = text.charAt(0).toUpperCase() + text.slice(1);
  return /[.!?]$/.test(capital) ? capital : `${capital}.`;
}
