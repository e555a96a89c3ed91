import { newestPart, olderAgents, type RaisedProblem, version } from "../../contract/index";
import type { DesiredChange, DesiredState } from "../../model/desired-state";
import type { KnownFramework } from "../../model/sharing/framework";
import { agentsOf, type Member } from "../../model/mesh/member";
import { type Maintenance, noMaintenance } from "../../model/node/maintenance";
import { places, writtenBy } from "../../model/stored/places";
import { ControlError } from "../../ports/control";
import type { KernelEvent } from "../kernel/events";

/**
 * Changes that the master makes by itself, or that add to an existing value. All other changes
 * replace the whole value as a person wants it.
 */
const adding: ReadonlySet<DesiredChange["kind"]> = new Set<DesiredChange["kind"]>([
  "put-node",
  "put-reserved",
  "put-kills",
  "put-maintenance",
  "put-electorate",
  "put-key-ring",
]);

/**
 * Throws `conflict` if a change would overwrite a value that this version cannot read, without a
 * person having asked for it.
 */
export function refuseUnread(state: DesiredState, changes: readonly DesiredChange[]): void {
  for (const change of changes) {
    const { place, value } = writtenBy(change);
    if (value !== undefined && adding.has(change.kind)) refuseAdding(state, place);
  }
}

export function refuseAdding({ unread }: DesiredState, place: string): void {
  const found = unread?.[place];
  if (found)
    throw new ControlError(
      "conflict",
      `version ${version} of the master's agent cannot read what is stored as '${place}' (${found.why}) and leaves it unchanged: upgrade that agent, or make a newer one the master (covey master transfer NODE)`,
    );
}

const mostNamed = 5;

/** The frameworks report their own services and items. */
export function unreadProblems({ unread = {} }: DesiredState): RaisedProblem[] {
  const own = Object.entries(unread).filter(
    ([place]) => ![places.service(""), places.item("")].some((one) => place.startsWith(one)),
  );
  const [first] = own[0] ?? [];
  if (first === undefined) return [];
  const named = own.slice(0, mostNamed).map(([place, { why }]) => `'${place}' (${why})`);
  const more = own.length > mostNamed ? ` and ${own.length - mostNamed} more` : "";
  return [
    {
      kind: "store",
      name: "values",
      cause: "unreadable",
      severity: "warning",
      message: `the master cannot read the stored ${named.join(", ")}${more}, so it uses the last readable version or a substitute. If a newer Covey wrote it, upgrade the agents. Otherwise repair the key 'covey/CLUSTER/${first}' in Consul`,
      brief: `the stored '${first}' cannot be read`,
    },
  ];
}

/**
 * Throws `conflict` with the nodes to upgrade if an agent is too old for the new value: that agent
 * may be the next master.
 */
export function refuseForOlder(
  { gone = {} }: DesiredState,
  changes: readonly DesiredChange[],
  members: () => readonly Member[],
): void {
  for (const change of changes) {
    const { place, value } = writtenBy(change);
    const kind = change.kind === "put-item" ? change.framework : (place.split("/")[0] ?? "");
    const part = newestPart(kind, value);
    const agents = part && agentsOf(members()).filter(({ name }) => !gone[name]);
    const older = part && agents && olderAgents(part, agents);
    if (older !== undefined)
      throw new ControlError("conflict", `'${place}' is not stored: ${older}`);
  }
}

/** Longer than anybody waits, and short enough for every timer. */
const foreverMs = 100 * 365 * 24 * 3_600_000;

/**
 * A framework is awaited forever if its value or its principal's value cannot be read, because that
 * alone may keep its scheduler out.
 */
function awaitedFrameworks({ frameworks = {}, unread }: DesiredState): KnownFramework[] {
  return Object.values(frameworks).map((framework) => {
    const { id, info } = framework;
    const isUnread =
      unread?.[places.framework(id)] ?? unread?.[places.principal(info.principal ?? "")];
    return isUnread ? { id, info: { ...info, failoverTimeoutMs: foreverMs } } : framework;
  });
}

/**
 * A node whose reservations cannot be read is not offered, because its resources would go to the
 * wrong framework.
 */
export function maintenanceOf({
  maintenance,
  reserved = {},
  unread = {},
}: DesiredState): Maintenance {
  const { deactivated = [], ...planned } = maintenance ?? noMaintenance;
  const unknown = Object.keys(unread)
    .filter((place) => place.startsWith(places.reserved("")))
    .map((place) => place.slice(places.reserved("").length))
    .filter((node) => !reserved[node]);
  return { ...planned, deactivated: [...new Set([...deactivated, ...unknown])] };
}

/**
 * The desired state, for its wanted voters. undefined if they cannot be read: the current voters
 * stay.
 */
export function readableVoters(state: DesiredState): DesiredState | undefined {
  return (state.unread?.[places.voters] ?? state.unread?.[places.electorate]) ? undefined : state;
}

/** The desired state in the kernel's form. `authoritative` false: it comes from an old copy. */
export function desiredEvent(state: DesiredState, authoritative: boolean): KernelEvent {
  const { nodes, gone = {}, roles = {}, reserved = {}, kills = {} } = state;
  return {
    kind: "desired",
    nodes: Object.values(nodes),
    gone: goneOf({ nodes, gone }),
    frameworks: awaitedFrameworks(state),
    roles: Object.values(roles),
    reserved: Object.values(reserved),
    kills: Object.values(kills).flat(),
    maintenance: maintenanceOf(state),
    authoritative,
  };
}

/**
 * A node that is also admitted is not gone: an older master, which does not know gone nodes, has
 * admitted it.
 */
export function goneOf({ nodes, gone = {} }: Pick<DesiredState, "nodes" | "gone">): string[] {
  return Object.keys(gone).filter((name) => !nodes[name]);
}
