/** Services with volumes. Their instances have numbers, and each returns to its own data. */
import { isAsked } from "../../../../model/task/stop";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import type { KnownNodes } from "../../../kit/nodes";
import { VolumeNeed, type Volumes } from "../../../kit/volume-places";
import type { Instance } from "../../state/instance";
import type { InstanceCounts } from "../../state/instance-counts";
import { dueOf, type Leaving, type LeavingPlan, mustBeAsked } from "../../state/stops";
import { isSettled } from "../pace";
import { firstToGo, type PlannedKill } from "./numbers";
import type { ServiceState } from "../../state/service-state";

/** A member that stops for a drain stays down, so it does not stop days before a planned deadline. */
const drainsWithinMs = 3_600_000;

export interface MembersPlan {
  /** By number: the instances to launch now. */
  readonly launch: ReadonlyMap<number, VolumeNeed>;
  readonly kills: readonly PlannedKill[];
  /** How many members cannot run, because their node is lost. */
  readonly absent: number;
  /** undefined: the service has neither `mayStop`, `beforeStop` nor `last`. */
  readonly leaving?: LeavingPlan;
  /** Why an instance does not get its volumes. */
  readonly problem: string | undefined;
}

interface Surroundings {
  readonly volumes: Volumes;
  readonly nodes: Pick<KnownNodes, "deadlineMsOf" | "facts">;
  /** The last good version wanted as many members. */
  readonly hadAll: boolean;
  readonly nowMs: number;
  /** As in `Stops`. */
  readonly handsOver: Instance | undefined;
}

/**
 * An instance ends before its successor starts. An update takes one ready instance at a time, and
 * only while all others are ready, so that a replicated program keeps its majority. An instance on a
 * lost node does not count: its volume decides whether there can be another. Surplus members stop
 * last, when all that stay are ready in the present version, because one of them may still lead.
 */
export function planMembers(
  service: ServiceState,
  counts: InstanceCounts,
  around: Surroundings,
): MembersPlan {
  const { spec, version } = service;
  const { volumes, nowMs, handsOver } = around;
  const seen = [...counts.instances.values()].filter((one) => spec.exclusive ?? !isLostSight(one));
  const byNumber = new Map(seen.sort(firstToGo).map((one) => [one.spec.member ?? 0, one]));
  const needs = Array.from(
    { length: spec.instances },
    (_, number) => new VolumeNeed(volumes, spec.volumes ?? [], number),
  );
  const mistake = needs.map((need) => need.mistake).find(Boolean);
  const staying = needs.map((_, number) => byNumber.get(number));
  const isSteady = (one: Instance | undefined): boolean =>
    one !== undefined &&
    !isDying(one) &&
    (one.version === version ? isSettled(spec, one, nowMs) : isReady(one));
  const asks = isAsked(spec);
  const waiting = needs.filter((_, number) => byNumber.get(number)?.state === "TASK_STAGING");
  const mayLaunch = ([number, need]: [number, VolumeNeed]): boolean =>
    !byNumber.has(number) && !need.isStopped && !need.mistake && !(asks && need.awaitsStop);
  const plan = {
    absent: absentOf(service, { staying, needs }, around),
    launch: new Map([...needs.entries()].filter(mayLaunch)),
    problem: mistake ?? waiting.map((need) => need.problem).find(Boolean),
  };
  const all = leavingOf(service, { seen, staying, needs, isWrong: mistake !== undefined }, around);
  const alive = all.filter(({ instance }) => counts.isAlive(instance));
  if (asks || spec.last !== undefined || seen.some((one) => isAsked(one.spec))) {
    const wanted = alive.filter((one) => mustBeAsked(one, handsOver));
    const due = counts.dying > 0 ? [] : dueOf(wanted, { staying, isSteady, handsOver, asks });
    const kills = alive.filter((one) => !wanted.includes(one));
    return { ...plan, kills, leaving: { wanted, due } };
  }
  const isCalm = staying.every(isSteady) && counts.dying === 0;
  const oldest = isCalm ? alive.findLast(({ why }) => why === "update") : undefined;
  const goesNow = (one: Leaving): boolean =>
    one.why !== "update" || one === oldest || !isReady(one.instance);
  return { ...plan, kills: alive.filter(goesNow) };
}

interface Members {
  /** The first to go comes first. */
  readonly seen: readonly Instance[];
  /** By number. */
  readonly staying: readonly (Instance | undefined)[];
  readonly needs: readonly VolumeNeed[];
  /** The definition cannot work. That must not cost a running instance. */
  readonly isWrong: boolean;
}

/** A member has no home after its node was forgotten. One that was never there is not absent. */
function absentOf(
  { unplaced }: ServiceState,
  { staying, needs }: Pick<Members, "staying" | "needs">,
  { nodes, hadAll }: Surroundings,
): number {
  const isAbsent = ({ homes }: VolumeNeed, number: number): boolean => {
    const one = staying[number];
    if (one) return isLostSight(one);
    return homes.length > 0 ? homes.some(nodes.facts.isLost) : hadAll && unplaced;
  };
  return needs.filter(isAbsent).length;
}

/** The instances that must stop, sooner or later. */
function leavingOf(
  { spec, version, kept }: ServiceState,
  { seen, staying, needs, isWrong }: Members,
  { nodes, nowMs, handsOver }: Surroundings,
): Leaving[] {
  const canShrink = staying.every(
    (one) => one?.version === version && isReady(one) && !isDying(one),
  );
  const shrink = `service '${spec.name}' wants ${spec.instances} instances with volumes`;
  const isSurplus = (one: Instance): boolean =>
    one.spec.member === undefined
      ? !isWrong
      : one.spec.member >= spec.instances &&
        (canShrink || one.state !== "TASK_RUNNING" || one === handsOver);
  const isUpdated = (one: Instance): boolean =>
    !isWrong && one.version !== version && (one === handsOver || !kept?.instances.has(one));
  const isDrained = (node: string): boolean => nodes.deadlineMsOf(node) - drainsWithinMs < nowMs;
  return seen.flatMap((instance): Leaving | [] => {
    const { node, spec: task } = instance;
    if (isSurplus(instance)) return { instance, why: "shrink", reason: shrink };
    const { roams, awaitsStop } = needs[task.member ?? 0] ?? {};
    // If two instances have one number, the claim of a volume on one node ends the wrong one.
    if (!staying.includes(instance))
      return roams ? { instance, why: "shrink", reason: "it has a successor" } : [];
    // The master stops the others at the drain's deadline, and for a move at once.
    if (isDrained(node) && [isAsked(task), roams].includes(true))
      return { instance, why: "drain", reason: `node '${node}' is being drained` };
    if (isAsked(task) && awaitsStop)
      return { instance, why: "move", reason: "its volume is moving" };
    if (!isUpdated(instance)) return [];
    return { instance, why: "update", reason: `replaced by version ${version}` };
  });
}
