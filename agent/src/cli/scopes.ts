/** The option `--scope`. The cluster stores each thing's scope, so nothing here reads it from a name. */
import type { Command } from "commander";
import { ApiError, type ApiClient, type CallOptions } from "../contract/index";
import type { Question } from "./question";
import { cell } from "./table";
import { UsageError } from "./usage-error";

interface Scoped {
  readonly spec: { readonly name: string; readonly scope?: string | undefined };
}

type Client = Pick<ApiClient, "services" | "jobs" | "volumes">;

export interface ScopeOptions {
  readonly scope?: string;
}

export function addScopeOption(command: Command, text = "only those of this scope"): Command {
  return command.option("--scope <name>", text, asStored);
}

/** The constructs change a name such as `PR/12` in the same way. */
function asStored(typed: string): string {
  return typed
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/g, "-")
    .replaceAll(/^-|-$/g, "");
}

/** The question for a list, of which `--scope` leaves one scope's items. */
export function scopedList<T extends Scoped>(
  { scope }: ScopeOptions,
  list: (client: ApiClient, call: CallOptions) => Promise<readonly T[]>,
  show: (items: readonly T[]) => string,
): Question<readonly T[]> {
  return {
    async ask(client, call) {
      const all = await list(client, call);
      if (scope === undefined) return all;
      const own = inScope(all, scope);
      if (own.length === 0) await requireScope(client, scope, call);
      return own;
    },
    show,
  };
}

export function inScope<T extends Scoped>(all: readonly T[], scope: string): T[] {
  return all.filter(({ spec }) => spec.scope === scope);
}

/** Throws UsageError if nothing that the caller may see has this scope. */
export async function requireScope(
  client: Client,
  scope: string,
  call: CallOptions,
): Promise<void> {
  const all = await readable([client.services(call), client.jobs(call), client.volumes(call)]);
  const known = [...new Set(all.flatMap(({ spec }) => spec.scope ?? []))].sort();
  if (known.includes(scope)) return;
  const others =
    known.length === 0
      ? 'the cluster has none; cluster.scope("staging") in a program makes one'
      : `the scopes are ${known.join(", ")}`;
  throw new UsageError(`there is no scope '${scope}': ${others}`);
}

/** The cluster's name for a service or job of the scope. The typed one may have the prefix already. */
export async function wholeName(
  client: Client,
  scope: string,
  typed: string,
  call: CallOptions,
): Promise<string> {
  const own = inScope(await readable([client.services(call), client.jobs(call)]), scope);
  const names = own.map(({ spec }) => spec.name);
  const found = [`${scope}-${typed}`, typed].find((name) => names.includes(name));
  if (found !== undefined) return found;
  await requireScope(client, scope, call);
  const short = names.map((name) => name.replace(new RegExp(`^${scope}-`), "")).sort();
  throw new UsageError(
    `scope '${scope}' has no service or job '${typed}': it has ${short.join(", ") || "only volumes"}`,
  );
}

/** A principal may lack the right to some of the lists. */
async function readable(lists: readonly Promise<readonly Scoped[]>[]): Promise<Scoped[]> {
  const orNone = (error: unknown): [] => {
    if (error instanceof ApiError && error.problem.status === 403) return [];
    throw error;
  };
  return (await Promise.all(lists.map((list) => list.catch(orNone)))).flat();
}

/** The column `SCOPE`, which a table has only if one of its items has a scope. */
export function scopeColumn(items: readonly Scoped[]): {
  readonly title: string[];
  of(item: Scoped): string[];
} {
  const isShown = items.some(({ spec }) => spec.scope !== undefined);
  return {
    title: isShown ? ["SCOPE"] : [],
    of: ({ spec }) => (isShown ? [cell(spec.scope)] : []),
  };
}
