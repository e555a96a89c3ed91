import { listOf, part, text } from "../option-readers";

/** When a node is out of service, in calendar time. */
export interface Unavailability {
  readonly startMs: number;
  /** undefined: until further notice. */
  readonly endMs: number | undefined;
}

export interface MaintenanceWindow extends Unavailability {
  /** A node is in at most one window. */
  readonly nodes: readonly string[];
}

/** Durable: planned maintenance, and the nodes that operators have taken out of service. */
export interface Maintenance {
  readonly windows: readonly MaintenanceWindow[];
  readonly down: readonly string[];
  /**
   * Nodes that an operator has excluded from offers, independent of planned maintenance. Absent:
   * none.
   */
  readonly deactivated?: readonly string[] | undefined;
  /** Absent: none. */
  readonly shutdowns?: readonly NodeShutdown[] | undefined;
}

/** A node that is about to reboot or to be switched off. Its tasks stop, and it gets no new ones. */
export interface NodeShutdown {
  readonly node: string;
  /** Identifies the agent's process. The shutdown is over when another one attaches. */
  readonly startedAtMs: number;
  /** The end of its lease, in calendar time. */
  readonly untilMs: number;
}

/** `info`: from the node's last attach in this term. */
export function shutsDown(
  maintenance: Pick<Maintenance, "shutdowns"> | undefined,
  node: string,
  info: { readonly startedAtMs?: number | undefined } | undefined,
): boolean {
  const found = maintenance?.shutdowns?.find((one) => one.node === node);
  return found !== undefined && (!info || info.startedAtMs === found.startedAtMs);
}

export const noMaintenance: Maintenance = { windows: [], down: [] };

/** Reads a value from the store. Throws Error naming the field. */
export function readMaintenance(value: unknown): Maintenance {
  const windows = listOf((one, field) => {
    const endMs = part(one, field, "endMs");
    return {
      nodes: listOf(text)(part(one, field, "nodes"), `${field}.nodes`),
      startMs: instant(part(one, field, "startMs"), `${field}.startMs`),
      endMs: endMs === undefined ? undefined : instant(endMs, `${field}.endMs`),
    };
  });
  const deactivated = part(value, "the value", "deactivated");
  const shutdowns = part(value, "the value", "shutdowns");
  return {
    ...(shutdowns !== undefined && { shutdowns: listOf(readShutdown)(shutdowns, "shutdowns") }),
    ...(deactivated !== undefined && { deactivated: listOf(text)(deactivated, "deactivated") }),
    windows: windows(part(value, "the value", "windows"), "windows"),
    down: listOf(text)(part(value, "the value", "down"), "down"),
  };
}

function readShutdown(value: unknown, field: string): NodeShutdown {
  return {
    node: text(part(value, field, "node"), `${field}.node`),
    startedAtMs: instant(part(value, field, "startedAtMs"), `${field}.startedAtMs`),
    untilMs: instant(part(value, field, "untilMs"), `${field}.untilMs`),
  };
}

function instant(value: unknown, field: string): number {
  if (typeof value === "number" && Number.isFinite(value)) return value;
  throw new Error(`${field} is not a number`);
}
