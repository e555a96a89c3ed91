/**
 * Says why a task has no place after a death, and the line that gives it one. The placement's own
 * sentences are not passed on, because they name things of other scopes.
 */
import { thingTitle } from "../../contract/text/effect-words";
import type { Thing } from "../../contract/what-if";
import { thousandths } from "../../model/sharing/resources";
import type { Refusal } from "../../model/sharing/scheduler";
import type { Filled } from "../kit/forecast";
import type { Need } from "../kit/need";
import type { Verdict } from "./death";

export type Amounts = Pick<Need, "cpus" | "memMiB" | "gpus">;

export interface Unplaced extends Pick<Filled, "refusals" | "quota"> {
  readonly thing: Thing;
  readonly need: Need;
  /** A new node with these resources takes all that has to move. */
  readonly newNode: Amounts;
}

export function sumOf(all: readonly (readonly [Amounts, count: number])[]): Amounts {
  const sum = (kind: keyof Amounts): number =>
    thousandths(all.reduce((total, [one, count]) => total + (one[kind] ?? 0) * count, 0));
  return { cpus: sum("cpus"), memMiB: sum("memMiB"), gpus: sum("gpus") };
}

function amountWords({ cpus, memMiB, gpus = 0 }: Amounts): string {
  return `${cpus} cpus${gpus > 0 ? `, ${gpus} GPUs` : ""} and ${memMiB} MiB of memory`;
}

/** Whether room is lacking. Otherwise the definition itself leaves no node. */
export function lacksRoom({ refusals, quota }: Pick<Filled, "refusals" | "quota">): boolean {
  return quota !== undefined || refusals.some(({ rule }) => rule === "resources");
}

export function explainNoPlace(unplaced: Unplaced): Pick<Verdict, "reason" | "mend"> {
  const { thing, need, refusals, quota, newNode } = unplaced;
  const addNode = `add a node with ${amountWords(newNode)}`;
  const by = (rule: Refusal["rule"]) => refusals.filter((one) => one.rule === rule);
  if (quota === "limit")
    return {
      reason: "the quota limit of its role leaves no room",
      mend: `raise the 'limit' of role 'services' by ${amountWords(newNode)}`,
    };
  if (quota)
    return { reason: "the free room is kept for the guarantees of other roles", mend: addNode };
  const [nearest] = by("resources").sort((a, b) => lackOf(need, a).share - lackOf(need, b).share);
  if (nearest) {
    const reason = `${nearest.node} is ${lackOf(need, nearest).words} short`;
    if (by("volume").length > 0)
      return {
        reason,
        mend: `give node '${nearest.node}' ${amountWords(newNode)} more, because all else that moves may go there first`,
      };
    const meets = need.constraints.length > 0 ? ", which meets its constraints" : "";
    return { reason, mend: addNode + meets };
  }
  if (by("port").length > 0) return { reason: "no other node has its ports free", mend: addNode };
  if (by("platform").length > 0)
    return {
      reason: "no other node can get and run its image",
      mend: "deploy again, which sends the image to more nodes and builds it for their platforms",
    };
  const { constraint } = by("constraint")[0] ?? {};
  if (!constraint) return { reason: "no other node can take it", mend: addNode };
  const rule = [constraint.attribute, constraint.operator, constraint.value ?? []].flat().join(" ");
  return {
    reason: `its constraint '${rule}' leaves no other node`,
    mend: `remove the constraint '${rule}' from ${thingTitle(thing)}`,
  };
}

function lackOf(need: Need, { free, lacks }: Refusal): { words: string; share: number } {
  const kind = lacks === "cpus" || lacks === "gpus" ? lacks : "memMiB";
  const short = thousandths((need[kind] ?? 0) - (free?.[kind] ?? 0));
  const unit = { cpus: "cpus", gpus: "GPUs", memMiB: "MiB" }[kind];
  return { words: `${short} ${unit}`, share: short / (need[kind] ?? 1) };
}
