import {
  reservedRole,
  stackKey,
  type Portion,
  portion,
  readPortions,
  explainLack,
  joinPortions,
  subtractPortions,
} from "./portion";
import { roleProblem } from "./role";
import {
  type OptionReaders,
  listOf,
  oneOf,
  part,
  readOptions,
  text,
  whole,
} from "../option-readers";
import type { Resources } from "./resources";

/**
 * A change to the reservations of resources on one node. The amounts stay (Mesos Offer.Operation).
 */
export type ReservationChange =
  /** `portions` describe the result: the innermost reservation is the new one. */
  | { readonly kind: "reserve"; readonly portions: readonly Portion[] }
  /** `portions` describe the current state: they lose the innermost reservation. */
  | { readonly kind: "unreserve"; readonly portions: readonly Portion[] }
  /** `portions` describe the result: reserved disk with a volume. */
  | { readonly kind: "create"; readonly portions: readonly Portion[] }
  /** `portions` describe the current state. The volumes' data is deleted. */
  | { readonly kind: "destroy"; readonly portions: readonly Portion[] }
  /** The volume as it is, and its new size. It grows by disk with the same reservations. */
  | { readonly kind: "resize"; readonly volume: Portion; readonly diskMiB: number };

export type ChangeKind = Exclude<ReservationChange["kind"], "resize"> | "grow" | "shrink";

export function kindOf(change: ReservationChange): ChangeKind {
  if (change.kind !== "resize") return change.kind;
  return change.diskMiB > change.volume.diskMiB ? "grow" : "shrink";
}

/** The roles that the resources are reserved for, before or after the change. */
export function rolesOfChange(change: ReservationChange): readonly string[] {
  const portions = change.kind === "resize" ? [change.volume] : change.portions;
  return [...new Set(portions.map((one) => reservedRole(one) ?? "*"))];
}

export interface Conversion {
  readonly from: readonly Portion[];
  readonly to: readonly Portion[];
}

const idRule = /^(?!\.{1,2}$)[^\s/\\\p{Cc}]{1,255}$/u;

/**
 * The resources that the change takes and gives, or one sentence that says why it is impossible.
 */
export function conversionOf(change: ReservationChange): Conversion | string {
  if (change.kind === "resize") return resized(change.volume, change.diskMiB);
  const wrong = changeProblem(change.kind, change.portions);
  if (wrong !== undefined) return wrong;
  const bare = change.portions.map((one) => plainer(change.kind, one));
  return change.kind === "reserve" || change.kind === "create"
    ? { from: bare, to: change.portions }
    : { from: change.portions, to: bare };
}

function plainer(kind: string, one: Portion): Portion {
  return kind === "reserve" || kind === "unreserve"
    ? { ...one, reservations: one.reservations.slice(0, -1) }
    : { ...one, volume: undefined };
}

function resized(volume: Portion, diskMiB: number): Conversion | string {
  if (!volume.volume) return "only a volume can be resized";
  if (!(diskMiB > 0)) return `volume '${volume.volume.id}' must keep more than 0 MiB`;
  const rest = { ...volume, volume: undefined, diskMiB: Math.abs(diskMiB - volume.diskMiB) };
  const next = { ...volume, diskMiB };
  return diskMiB > volume.diskMiB
    ? { from: [volume, rest], to: [next] }
    : { from: [volume], to: [next, rest] };
}

function changeProblem(
  kind: Exclude<ReservationChange["kind"], "resize">,
  portions: readonly Portion[],
): string | undefined {
  if (portions.length === 0) return `${kind} names no resources`;
  const keys = new Set(portions.map(stackKey));
  if (kind === "create" && keys.size < portions.length) return "create names a volume twice";
  for (const one of portions) {
    const wrong =
      kind === "reserve" || kind === "unreserve" ? reservingProblem(one) : volumeProblem(one);
    if (wrong !== undefined) return wrong;
  }
  return undefined;
}

function reservingProblem({ volume, reservations }: Portion): string | undefined {
  if (volume)
    return `volume '${volume.id}' must be destroyed before the reservation of its disk can change`;
  const [last, below] = [reservations.at(-1), reservations.at(-2)];
  if (last?.kind !== "dynamic")
    return "only dynamic reservations can be made or undone: the last one must be dynamic";
  if (last.role === "*") return "nothing can be reserved for role '*'";
  const problem = roleProblem(last.role);
  if (problem !== undefined) return `role '${last.role}': ${problem}`;
  return below && !last.role.startsWith(`${below.role}/`)
    ? `a reservation for '${below.role}' can only be refined for a role below it, not for '${last.role}'`
    : undefined;
}

function volumeProblem(one: Portion): string | undefined {
  const { volume } = one;
  if (!volume) return "a volume must have an id (disk.persistence.id)";
  if (!idRule.test(volume.id))
    return "a volume's id must be 1 to 255 characters without spaces, slashes or control characters";
  if (volume.path === "") return `volume '${volume.id}' must have a path in its container`;
  if (reservedRole(one) === undefined)
    return `volume '${volume.id}' must be created on reserved disk`;
  const items = one.ports.length + one.sets.length;
  const other = one.cpus > 0 || one.memMiB > 0 || one.gpus > 0 || items > 0;
  return other || !(one.diskMiB > 0)
    ? `volume '${volume.id}' must consist of disk only`
    : undefined;
}

/**
 * Durable: what operations have reserved on a node. Reservations from the node's own configuration
 * are not included. The store has this value and the node a copy. The higher version wins.
 */
export interface NodeReserved {
  readonly node: string;
  /** Increases with each change. 0: nothing was ever reserved. */
  readonly version: number;
  readonly portions: readonly Portion[];
  /** Directories of destroyed volumes. The node is told again whenever it attaches. */
  readonly discarded: readonly string[];
  /** The most recent operations that have an id. */
  readonly done: readonly DoneOperation[];
}

export interface DoneOperation {
  readonly framework: string;
  /** The framework's own id for the operation. */
  readonly id: string;
  readonly change: ChangeKind;
}

/** Changes that are stored together. */
export interface ReservedStep {
  readonly conversions: readonly Conversion[];
  readonly done: readonly DoneOperation[];
}

/** The limits of one stored value, which is always written whole. */
const mostPortions = 500;
const mostDiscarded = 200;
const mostDone = 200;

export function nothingReserved(node: string): NodeReserved {
  return { node, version: 0, portions: [], discarded: [], done: [] };
}

/** The value to store, or one sentence that says why the change is impossible. */
export function convertReserved(
  { node, version, portions, discarded, done }: NodeReserved,
  step: ReservedStep,
): NodeReserved | string {
  let now = portions;
  for (const { from, to } of step.conversions) {
    const lack = explainLack(now, from.filter(isRecorded));
    if (lack !== undefined) return `what is reserved has changed meanwhile: ${lack}`;
    now = subtractPortions(now, from.filter(isRecorded));
    const twice = to.find((one) => now.some((other) => isSameVolume(one, other)));
    if (twice) return `node '${node}' already has a volume '${twice.volume?.id ?? ""}'`;
    now = joinPortions([...now, ...to.filter(isRecorded)]);
  }
  if (now.length > mostPortions)
    return `node '${node}' has ${portions.length} different reservations and volumes; at most ${mostPortions} are allowed`;
  const kept = new Set(now.flatMap(directoryOf));
  const gone = portions.flatMap(directoryOf).filter((name) => !kept.has(name));
  return {
    node,
    version: version + 1,
    portions: now,
    discarded: [...discarded, ...gone].slice(-mostDiscarded),
    done: [...done, ...step.done].slice(-mostDone),
  };
}

/**
 * All resources of a node, divided by reservation. `own`: what its configuration reserves, as part
 * of `all`. Reservations made by operations come on top.
 */
export function suppliedPortions(
  all: Resources,
  own: readonly Portion[],
  { portions }: Pick<NodeReserved, "portions">,
): readonly Portion[] {
  if (own.length === 0 && portions.length === 0) return [portion(all)];
  const unreserved = own.map((one) => ({ ...one, reservations: [] }));
  const before = [...subtractPortions([portion(all)], unreserved), ...own];
  const below = portions.map((one) => ({
    ...one,
    volume: undefined,
    reservations: one.reservations.filter(({ kind }) => kind === "static"),
  }));
  return joinPortions([...subtractPortions(before, below), ...portions]);
}

const changeKind = oneOf<ChangeKind>([
  "reserve",
  "unreserve",
  "create",
  "destroy",
  "grow",
  "shrink",
]);

const readers: OptionReaders<NodeReserved> = {
  node: text,
  version: whole,
  portions: readPortions,
  discarded: listOf(text),
  done: listOf((value, field) => ({
    framework: text(part(value, field, "framework"), `${field}.framework`),
    id: text(part(value, field, "id"), `${field}.id`),
    change: changeKind(part(value, field, "change"), `${field}.change`),
  })),
};

/** Reads a value from the store, the wire or the node's disk. Throws Error naming the field. */
export function readReserved(value: unknown): NodeReserved {
  const found = readOptions(value, "reserved", readers);
  return { ...nothingReserved(found?.node ?? ""), ...found };
}

function isSameVolume(a: Portion, b: Portion): boolean {
  return (
    a.volume !== undefined && a.volume.id === b.volume?.id && reservedRole(a) === reservedRole(b)
  );
}

function isRecorded({ volume, reservations }: Portion): boolean {
  return volume !== undefined || reservations.some(({ kind }) => kind === "dynamic");
}

function directoryOf({ volume }: Portion): string[] {
  return volume?.directory === undefined ? [] : [volume.directory];
}
