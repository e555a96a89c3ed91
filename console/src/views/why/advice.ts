/** Turns the rules by which nodes refuse a task into what the reader can do about them. */
import { memoryLimitOf, type WhyView } from "../../contract";
import { groupBy } from "../../live/collections";
import { type Edits, sizeCode } from "../../program/lines";
import { compareNames } from "../../text/words";

export type Refusal = WhyView["refusals"][number];

const comesBack =
  "Bring the node's agent back. A task without a volume there can also use a new node.";
const passes = "Nothing to do. This passes within seconds.";

const waysOut: Readonly<Record<string, string>> = {
  resources: "Ask for less, free one of these nodes, or add a larger one.",
  constraint: "Loosen the constraints, or add a node that meets them.",
  port: "Leave the host port to Covey, or choose one that is free.",
  platform: "Set the platforms of Image.build, or deploy again.",
  volume: "A task runs where its volume is. The page of that volume says what it waits for.",
  reserved: "Reserve less of these nodes for other roles, or add a node.",
  "quota-limit": "Raise the limit of the role, or ask for less.",
  "quota-guarantee": "Lower the guarantees of other roles, or add a node.",
  draining: "End the drain when the work on the node is done.",
  deactivated: "Reactivate the node.",
  maintenance: "Wait for the end of the maintenance, or add a node.",
  unhealthy: "Repair what the node reports. It then takes tasks again by itself.",
  unreachable: comesBack,
  left: comesBack,
  detached: comesBack,
  offered: passes,
  recovering: passes,
  reserving: passes,
};

export interface RuleGroup {
  readonly rule: string;
  readonly wayOut: string | undefined;
  readonly refusals: readonly Refusal[];
}

/** The master lists first the refusal that matters most. Then come the rules that keep most nodes away. */
export function groupByRule(refusals: readonly Refusal[]): RuleGroup[] {
  const sorted = refusals.toSorted((a, b) => compareNames(a.node, b.node));
  const leads = ({ rule }: RuleGroup): number => Number(rule === refusals[0]?.rule);
  return [...groupBy(sorted, ({ rule }) => rule)]
    .map(([rule, group]) => ({ rule, wayOut: waysOut[rule], refusals: group }))
    .sort((a, b) => leads(b) - leads(a) || b.refusals.length - a.refusals.length);
}

/** The change to the program that would find the task a place. undefined: there is none. */
export function editsForRefusals(refusals: readonly Refusal[]): Edits | undefined {
  const memMiB = mostFree(refusals, "memMiB");
  if (memMiB >= 4) return { set: { memory: sizeCode(Math.floor(memMiB)) } };
  const cpus = mostFree(refusals, "cpus");
  if (cpus >= 0.01) return { set: { cpus: String(cpus) } };
  return refusals.some(({ rule }) => rule === "constraint")
    ? { review: ["constraints"] }
    : undefined;
}

function mostFree(refusals: readonly Refusal[], kind: NonNullable<Refusal["lacks"]>): number {
  return Math.max(
    0,
    ...refusals.map(({ lacks, free }) => (lacks === kind ? (free?.[kind] ?? 0) : 0)),
  );
}

type Reason = WhyView["failures"][number]["reason"];

/** The change that would keep a task from ending for this reason. undefined: there is none. */
export function editsForFailure(
  reason: Reason,
  memMiB: number,
  memLimitMiB?: number,
): Edits | undefined {
  if (reason === "container-oom")
    return { set: { memoryLimit: sizeCode(memoryLimitOf({ memMiB, memLimitMiB }) * 2) } };
  return reason === "image-not-found" ? { review: ["image"] } : undefined;
}
