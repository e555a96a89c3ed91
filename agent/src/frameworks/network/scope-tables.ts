/** Works out what the tasks of each scope may reach of the cluster. */
import { fingerprint } from "../../model/fingerprint";
import { grouped } from "../../model/groups";
import type { NodePorts, ScopeAnswer, ScopeEnds } from "../../model/node/scope-table";
import { mainScope } from "../../model/node/scope-table";
import { taskPortsOf } from "../../model/node/task-ports";
import type { Resources } from "../../model/sharing/resources";
import type { TaskRecord } from "../../model/task/task";
import { serviceOfOneOff } from "../../model/task/one-off";
import { addressOwnerOf } from "../../model/task/task-network";

export interface ScopedNode {
  readonly name: string;
  readonly address: string;
  readonly offered: Resources["ports"];
  readonly tasks: readonly TaskRecord[];
}

export interface ScopeTables {
  /** The scope of each service and job, by `addressOwnerOf`. */
  readonly scopes: ReadonlyMap<string, string>;
  readonly areSeveral: boolean;
  readonly of: (node: string) => NonNullable<ScopeAnswer["news"]>;
}

const withScopes = ["services", "jobs"];

/**
 * @param declared the scopes of the present definitions
 * @param before the tasks of a removed definition stay in the scope that it had
 */
export function scopeTablesOf(
  declared: ReadonlyMap<string, string>,
  before: ReadonlyMap<string, string>,
  nodes: readonly ScopedNode[],
): ScopeTables {
  const scopes = new Map(declared);
  for (const { spec } of nodes.flatMap(({ tasks }) => tasks)) {
    const owner = addressOwnerOf(spec);
    const service = serviceOfOneOff(spec);
    const ofService = service === undefined ? undefined : declared.get(`services/${service}`);
    const known = withScopes.includes(spec.framework)
      ? (ofService ?? before.get(owner))
      : mainScope;
    if (!scopes.has(owner) && known !== undefined) scopes.set(owner, known);
  }
  if (new Set(scopes.values()).size > 1)
    return { scopes, areSeveral: true, of: ofSeveral(scopes, nodes) };
  const table = { kind: "one", owners: [...scopes.keys()].sort() } as const;
  const news = { table, digest: fingerprint(table) };
  return { scopes, areSeveral: false, of: () => news };
}

function ofSeveral(scopes: ScopeTables["scopes"], nodes: readonly ScopedNode[]): ScopeTables["of"] {
  const scopeOf = ({ spec }: TaskRecord): string | undefined => scopes.get(addressOwnerOf(spec));
  const parts = nodes.flatMap((node) =>
    [...grouped(node.tasks, scopeOf)].map(([scope, tasks]) => ({ ...node, scope, tasks })),
  );
  const owners = grouped([...scopes.keys()].sort(), (owner) => scopes.get(owner));
  const all = [...grouped(parts, ({ scope }) => scope)].flatMap(([scope, own]) => {
    if (scope === undefined) return [];
    const ends = endsOf(owners.get(scope) ?? [], own);
    return { ends, digest: fingerprint(ends), nodes: new Set(own.map(({ name }) => name)) };
  });
  const common = commonOf(nodes);
  const ofCommon = fingerprint(common);
  return (node) => {
    const here = all.filter(({ nodes: on }) => on.has(node));
    return {
      table: { kind: "several", scopes: here.map(({ ends }) => ends), ...common },
      digest: fingerprint([ofCommon, ...here.map(({ digest }) => digest).sort()]),
    };
  };
}

function endsOf(owners: readonly string[], parts: readonly ScopedNode[]): ScopeEnds {
  const tasks = parts.flatMap((one) => one.tasks);
  return {
    owners,
    addresses: tasks.flatMap(({ status }) => status.address ?? []).sort(),
    ports: portsBy(parts, (some) => declaredBy(some)),
    chosen: taskPortsOf(tasks).chosen ?? [],
  };
}

/** A port of an offered range is closed before any task has it, so its news changes nothing here. */
function commonOf(nodes: readonly ScopedNode[]) {
  const tasks = nodes.flatMap((one) => one.tasks);
  const ranges = nodes.flatMap(({ offered }) => offered);
  const isOffered = (port: number): boolean =>
    ranges.some(({ begin, end }) => begin <= port && port <= end);
  const declared = [
    ...ranges.map(({ begin, end }) => `${begin}-${end}`),
    ...declaredBy(tasks).flatMap((port) => (isOffered(port) ? [] : String(port))),
  ];
  return {
    declared: [...new Set(declared)].sort(),
    chosen: taskPortsOf(tasks).chosen ?? [],
    open: portsBy(nodes, (some) => taskPortsOf(some).open),
  };
}

function declaredBy(tasks: readonly TaskRecord[]): number[] {
  const { published, hosted } = taskPortsOf(tasks);
  return [...published, ...hosted];
}

function portsBy(
  nodes: readonly ScopedNode[],
  portsOf: (tasks: readonly TaskRecord[]) => readonly number[],
): NodePorts[] {
  return nodes
    .map(({ address, tasks }) => ({ address, ports: portsOf(tasks) }))
    .filter(({ ports }) => ports.length > 0);
}
