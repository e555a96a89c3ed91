/** The master tells each node which tasks belong together, so that packets stop at a scope's edge. */

/** Ports of one node. */
export interface NodePorts {
  readonly address: string;
  readonly ports: readonly number[];
}

/** The tasks of one scope, as their neighbours find them. */
export interface ScopeEnds {
  /** Its services and jobs, as `addressOwnerOf` names them. */
  readonly owners: readonly string[];
  /** On the cluster network. */
  readonly addresses: readonly string[];
  readonly ports: readonly NodePorts[];
  /** Its programs choose among these TCP ports; see `isChoice`. */
  readonly chosen: readonly string[];
}

interface SeveralScopes {
  readonly kind: "several";
  /** The scopes that have a task on the node. */
  readonly scopes: readonly ScopeEnds[];
  /** The ports and ranges that any task has, or may get, on any node. */
  readonly declared: readonly string[];
  /** The `chosen` ports of all scopes. */
  readonly chosen: readonly string[];
  /** Strangers reach these, and so does every scope. */
  readonly open: readonly NodePorts[];
}

/** With one scope there is no edge. So the table lists no tasks, and their starts do not change it. */
interface OneScope {
  readonly kind: "one";
  /** undefined: all tasks. */
  readonly owners?: readonly string[] | undefined;
}

export type ScopeTable = OneScope | SeveralScopes;

export interface ScopeQuestion {
  /** The digest of the node's table. */
  readonly has?: string | undefined;
}

/** Empty: the master has no news. */
export interface ScopeAnswer {
  readonly news?: { readonly digest: string; readonly table: ScopeTable };
}

/** The master holds a question this long. */
export const scopeWaitMs = 20_000;

/** The tasks that ran before the node had a table go on as they were. */
export const withoutEdges: ScopeTable = { kind: "one" };

/** A stack's things outside any scope form a scope of their own. */
export function scopeKeyOf(spec: {
  readonly scope?: string | undefined;
  readonly stack?: string | undefined;
}): string {
  if (spec.scope !== undefined) return `scope '${spec.scope}'`;
  return spec.stack === undefined ? mainScope : `stack '${spec.stack}'`;
}

export const mainScope = "what is in no scope";

export function hasOwner(table: ScopeTable, owner: string): boolean {
  return table.kind === "one"
    ? (table.owners?.includes(owner) ?? true)
    : table.scopes.some(({ owners }) => owners.includes(owner));
}
