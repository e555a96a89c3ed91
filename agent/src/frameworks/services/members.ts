/** Services with volumes. Their instances have numbers, and each returns to its own data. */
import { isDying, isLostSight, isReady } from "../kit/known-task";
import { VolumeNeed, type Volumes } from "../kit/volume-places";
import type { Instance } from "./instance";
import type { InstanceCounts } from "./instance-counts";
import { isSettled } from "./pace";
import { firstToGo, type PlannedKill } from "./plan";
import type { ServiceState } from "./service-state";

export interface MembersPlan {
  /** By number: the instances to launch now. */
  readonly launch: ReadonlyMap<number, VolumeNeed>;
  readonly kills: readonly PlannedKill[];
  /** Why an instance does not get its volumes. */
  readonly problem: string | undefined;
}

/**
 * An instance ends before its successor starts. An update takes one ready instance at a time, and
 * only while all others are ready, so that a replicated program keeps its majority. An instance on a
 * lost node does not count: its volume decides whether there can be another. Surplus members stop
 * last, when all that stay are ready in the present version, because one of them may still lead.
 */
export function planMembers(
  { spec, version }: ServiceState,
  counts: InstanceCounts,
  volumes: Volumes,
  nowMs: number,
): MembersPlan {
  const seen = [...counts.instances.values()].filter((one) => spec.exclusive ?? !isLostSight(one));
  const byNumber = new Map(seen.sort(firstToGo).map((one) => [one.spec.member ?? 0, one]));
  const needs = Array.from(
    { length: spec.instances },
    (_, number) => new VolumeNeed(volumes, spec.volumes ?? [], number),
  );
  const mistake = needs.map((need) => need.mistake).find(Boolean);
  // A wrong definition must not cost a running instance.
  const staying = needs.map((_, number) => byNumber.get(number));
  const stale = [...byNumber.values()].filter(
    (one) => !mistake && one.version !== version && staying.includes(one),
  );
  const isSteady = (one: Instance | undefined): boolean =>
    one !== undefined &&
    !isDying(one) &&
    (one.version === version ? isSettled(spec, one, nowMs) : isReady(one));
  const isCalm = staying.every(isSteady) && counts.dying === 0;
  const replaced = isCalm ? stale.slice(-1) : stale.filter((one) => !isReady(one));
  const canShrink = staying.every(
    (one) => one?.version === version && isReady(one) && !isDying(one),
  );
  // If two instances have one number, the volume's claim ends the wrong one.
  const surplus = seen.filter(({ state, spec: { member } }) =>
    member === undefined
      ? !mistake
      : member >= spec.instances && (canShrink || state !== "TASK_RUNNING"),
  );
  const kills = new Map([
    ...surplus.map(
      (one) =>
        [one, `service '${spec.name}' wants ${spec.instances} instances with volumes`] as const,
    ),
    ...replaced.map((one) => [one, `replaced by version ${version}`] as const),
  ]);
  const waiting = needs.filter((_, number) => byNumber.get(number)?.state === "TASK_STAGING");
  return {
    launch: new Map(
      [...needs.entries()].filter(
        ([number, need]) => !byNumber.has(number) && !need.isStopped && !need.mistake,
      ),
    ),
    kills: [...kills].flatMap(([instance, reason]) =>
      counts.isAlive(instance) ? { instance, reason } : [],
    ),
    problem: mistake ?? waiting.map((need) => need.problem).find(Boolean),
  };
}
