import type { ServiceVersionView, UsageView } from "../../contract";
import { formatClock } from "../../text/times";
import { shortVersion } from "../../text/words";

export type Deploy = Pick<ServiceVersionView, "atMs" | "version" | "changed" | "by">;
export type Period = Pick<UsageView, "fromMs" | "toMs" | "stepMs">;

/** A step is about one pixel wide, which no hand can hit. */
const nearSteps = 3;

/** A change that only scales a service brings no new version. */
export function deploysIn({ fromMs, toMs }: Period, history: readonly Deploy[]): Deploy[] {
  return history.filter(
    ({ atMs, changed }) => atMs >= fromMs && atMs < toMs && changed.join() !== "instances",
  );
}

/** Names the deploy that is nearest to a step, and counts the others around it. */
export function deployNear(
  step: number,
  { fromMs, stepMs }: Period,
  deploys: readonly Deploy[],
): string | undefined {
  const distance = ({ atMs }: Deploy): number => Math.abs((atMs - fromMs) / stepMs - step - 0.5);
  const [nearest, ...others] = deploys
    .filter((deploy) => distance(deploy) <= nearSteps)
    .sort((a, b) => distance(a) - distance(b));
  if (!nearest) return undefined;
  const { version, atMs, by } = nearest;
  const who = by === undefined ? "" : ` by ${by}`;
  const more = others.length > 0 ? ` (+${others.length})` : "";
  return `deploy ${shortVersion(version)} at ${formatClock(atMs).slice(0, 5)}${who}${more}`;
}
