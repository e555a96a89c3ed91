import type { LogSearchQuery } from "../log-search";

export interface Workload {
  readonly name: string;
  readonly scope?: string | undefined;
}

/**
 * The names with which the nodes find a scope's lines. The prefix also finds what has been removed.
 * But a volume's jobs lack it, and the names in `staging-eu` begin like those in `staging`.
 */
export function namesInScope(
  scope: string,
  workloads: readonly Workload[],
): Pick<LogSearchQuery, "names" | "except"> {
  const odd = workloads.filter((one) => (one.scope === scope) !== one.name.startsWith(`${scope}-`));
  const named = (isInside: boolean): string[] =>
    odd.filter((one) => (one.scope === scope) === isInside).map(({ name }) => name);
  return { names: [`${scope}-*`, ...named(true)].join(), except: named(false).join() || undefined };
}
