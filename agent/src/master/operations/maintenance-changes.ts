import type { DesiredChange } from "../../model/desired-state";
import type { Maintenance, MaintenanceWindow } from "../../model/node/maintenance";
import { noMaintenance } from "../../model/node/maintenance";
import { drainedBy } from "../../model/node/node-info";
import { ControlError } from "../../ports/control";
import type { MaintenanceStatus } from "../../ports/control/operators";
import type { Term } from "../term/term";

const mostWindows = 1000;
/** When a node goes out of service, its remaining tasks are killed after this time. */
const downDeadlineMs = 30_000;

export function maintenanceStatus(term: Term): MaintenanceStatus {
  const reason = term.writer.unread();
  if (reason) throw reason;
  return { ...stored(term), answers: term.kernel.inverseAnswers() };
}

export async function scheduleMaintenance(
  term: Term,
  windows: readonly MaintenanceWindow[],
): Promise<void> {
  const problem = windowsProblem(windows);
  if (problem !== undefined) throw new ControlError("invalid", problem);
  await term.writer.settled();
  const named = windows.flatMap(({ nodes }) => nodes);
  for (const name of named) assertKnown(term, name);
  const before = stored(term);
  const { down } = before;
  const left = down.find((name) => !named.includes(name));
  if (left !== undefined)
    throw new ControlError(
      "conflict",
      `node '${left}' is out of service: return it to service before you remove it from the schedule`,
    );
  await commit(term, { ...before, windows }, []);
}

export async function startMaintenance(term: Term, nodes: readonly string[]): Promise<void> {
  await term.writer.settled();
  const before = stored(term);
  const { windows, down } = before;
  const planned = windows.flatMap((window) => window.nodes);
  const other = nodes.find((name) => !planned.includes(name));
  if (other !== undefined)
    throw new ControlError("conflict", `node '${other}' is not in the maintenance schedule`);
  for (const name of nodes) assertKnown(term, name);
  const byMs = term.now().wallMs + downDeadlineMs;
  await commit(
    term,
    { ...before, down: [...new Set([...down, ...nodes])] },
    drained(term, nodes, byMs),
  );
  for (const node of nodes) term.dispatch({ kind: "drain", node, byMs });
}

export async function stopMaintenance(term: Term, nodes: readonly string[]): Promise<void> {
  await term.writer.settled();
  const before = stored(term);
  const { windows, down } = before;
  const other = nodes.find((name) => !down.includes(name));
  if (other !== undefined)
    throw new ControlError("conflict", `node '${other}' is not out of service`);
  const rest = windows.flatMap((window) => {
    const others = window.nodes.filter((name) => !nodes.includes(name));
    return others.length === 0 ? [] : [{ ...window, nodes: others }];
  });
  const next = { ...before, windows: rest, down: down.filter((name) => !nodes.includes(name)) };
  await commit(term, next, drained(term, nodes, undefined));
  for (const node of nodes) term.dispatch({ kind: "undrain", node });
}

export async function setDeactivated(term: Term, name: string, wanted: boolean): Promise<void> {
  await term.writer.settled();
  assertKnown(term, name);
  const before = stored(term);
  const { deactivated = [] } = before;
  if (deactivated.includes(name) === wanted) return;
  const others = deactivated.filter((one) => one !== name);
  await commit(term, { ...before, deactivated: wanted ? [...others, name] : others }, []);
}

function windowsProblem(windows: readonly MaintenanceWindow[]): string | undefined {
  if (windows.length > mostWindows)
    return `${windows.length} maintenance windows; at most ${mostWindows} are allowed`;
  const seen = new Set<string>();
  for (const { nodes, startMs, endMs } of windows) {
    if (nodes.length === 0) return "a maintenance window must name a node";
    if (!Number.isFinite(startMs) || (endMs !== undefined && !(endMs > startMs)))
      return `the window of node '${nodes[0] ?? ""}' must end after it begins`;
    for (const name of nodes) {
      if (seen.has(name)) return `node '${name}' is in the schedule twice`;
      seen.add(name);
    }
  }
  return undefined;
}

function stored(term: Term): Maintenance {
  return term.writer.desired.maintenance ?? noMaintenance;
}

async function commit(
  term: Term,
  maintenance: Maintenance,
  others: readonly DesiredChange[],
): Promise<void> {
  await term.writer.commit([{ kind: "put-maintenance", maintenance }, ...others]);
}

function drained(term: Term, names: readonly string[], byMs: number | undefined): DesiredChange[] {
  return names.flatMap((name) => {
    const node = term.kernel.nodes().get(name)?.admitted;
    return node ? [{ kind: "put-node", node: drainedBy(node, byMs) } as const] : [];
  });
}

function assertKnown(term: Term, name: string): void {
  if (term.kernel.nodes().has(name)) return;
  throw new ControlError("invalid", `there is no node '${name}'`);
}
