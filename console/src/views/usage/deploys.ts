import type { ServiceVersionView, UsageView } from "../../contract";
import { groupBy } from "../../live/collections";
import { counted } from "../../text/amounts";
import { formatClock } from "../../text/times";
import { shortVersion } from "../../text/words";
import { takenBackBy } from "../services/standing";

export type Change = Pick<ServiceVersionView, "atMs" | "version" | "changed" | "by" | "state">;
export type Deploy = Change & { readonly kind: "deploy" | "rollback" };
export type Period = Pick<UsageView, "fromMs" | "toMs" | "stepMs">;

/** A step may be one pixel wide, which no hand can hit. So this share of the period counts as near. */
const nearShare = 0.01;

/** A change that only scales a service brings no new version. */
export function deploysIn({ fromMs, toMs }: Period, history: readonly Change[]): Deploy[] {
  return history
    .map((one, at): Deploy => ({ ...one, kind: takenBackBy(at, history) ? "rollback" : "deploy" }))
    .filter(({ atMs, changed }) => atMs >= fromMs && atMs < toMs && changed.join() !== "instances");
}

/** `2 deploys and 1 rollback` */
export function countedDeploys(all: readonly Deploy[]): string {
  return [...groupBy(all, ({ kind }) => kind)]
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([kind, own]) => counted(own.length, kind))
    .join(" and ");
}

/** Names the deploy that is nearest to a step, and counts the others around it. */
export function deployNear(
  step: number,
  { fromMs, toMs, stepMs }: Period,
  deploys: readonly Deploy[],
): string | undefined {
  const nearSteps = Math.max(0.5, (nearShare * (toMs - fromMs)) / stepMs);
  const distance = ({ atMs }: Deploy): number => Math.abs((atMs - fromMs) / stepMs - step - 0.5);
  const [nearest, ...others] = deploys
    .filter((deploy) => distance(deploy) <= nearSteps)
    .sort((a, b) => distance(a) - distance(b));
  if (!nearest) return undefined;
  const { kind, version, atMs, by } = nearest;
  const who = by === undefined ? "" : ` by ${by}`;
  const more = others.length > 0 ? ` (+${others.length})` : "";
  return `${kind === "rollback" ? "rollback to" : kind} ${shortVersion(version)} at ${formatClock(atMs).slice(0, 5)}${who}${more}`;
}
