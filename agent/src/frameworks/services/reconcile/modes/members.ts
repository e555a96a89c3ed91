/**
 * The mode of services with volumes. Their instances have numbers, and each returns to its own data.
 * An instance ends before its successor starts. An instance on a lost node does not count: its volume
 * decides whether there can be another.
 */
import { isPulling } from "../../../../model/task/pulling";
import { isAsked } from "../../../../model/task/stop";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import { VolumeNeed } from "../../../kit/volume-places";
import { isBlocked, isKept } from "../../state/hold";
import type { Instance } from "../../state/instance";
import type { Sight } from "../../state/sight";
import type { Leaving } from "../../state/stops";
import { isSettled } from "../pace";
import { shortageOfMembers } from "../shortage";
import { dueOf, mustBeAsked } from "./leaving";
import type { Mode, Standing, Stopping } from "./mode";
import { firstToGo, hasAllReady } from "./numbers";

/** A member that stops for a drain stays down, so it does not stop days before a planned deadline. */
const drainsWithinMs = 3_600_000;

export const members: Mode = {
  launches(sight) {
    const { service } = sight;
    const { staying, needs } = membersOf(sight);
    const asks = isAsked(service.spec);
    return needs.flatMap((volumes, number) => {
      const waits = volumes.isStopped || volumes.mistake || (asks && volumes.awaitsStop);
      return staying[number] || waits ? [] : { service, count: 1, member: { number, volumes } };
    });
  },
  stops,
  standing,
};

interface Members {
  /** The first to go comes first. */
  readonly seen: readonly Instance[];
  /** By number. */
  readonly staying: readonly (Instance | undefined)[];
  readonly needs: readonly VolumeNeed[];
  /** Why the definition cannot work. That must not cost a running instance. */
  readonly mistake: string | undefined;
}

function membersOf({ service: { spec }, counts, cluster }: Sight): Members {
  const seen = [...counts.instances.values()].filter((one) => spec.exclusive ?? !isLostSight(one));
  const byNumber = new Map(seen.sort(firstToGo).map((one) => [one.spec.member ?? 0, one]));
  const needs = Array.from(
    { length: spec.instances },
    (_, number) => new VolumeNeed(cluster.volumes, spec.volumes ?? [], number),
  );
  const staying = needs.map((_, number) => byNumber.get(number));
  return { seen, staying, needs, mistake: needs.map((need) => need.mistake).find(Boolean) };
}

/**
 * An update takes one ready instance at a time, and only while all others are ready, so that a
 * replicated program keeps its majority. Surplus members stop last, when all that stay are ready in the
 * present version, because one of them may still lead.
 */
function stops(sight: Sight): Stopping {
  const { service, counts, cluster, at } = sight;
  const { spec, version } = service;
  const all = membersOf(sight);
  const { seen, staying } = all;
  const handsOver = cluster.stops.get(spec.name)?.handsOver;
  const isSteady = (one: Instance | undefined): boolean =>
    one !== undefined &&
    !isDying(one) &&
    (one.version === version ? isSettled(spec, one, at.nowMs) : isReady(one));
  const asks = isAsked(spec);
  const alive = leavingOf(sight, all, handsOver).filter(({ instance }) => counts.isAlive(instance));
  if (asks || spec.last !== undefined || seen.some((one) => isAsked(one.spec))) {
    const wanted = alive.filter((one) => mustBeAsked(one, handsOver));
    const due = counts.dying > 0 ? [] : dueOf(wanted, { staying, isSteady, handsOver, asks });
    const kills = alive.filter((one) => !wanted.includes(one));
    return { kills, toStop: wanted.length > 0 ? { wanted, due } : undefined };
  }
  const isCalm = staying.every(isSteady) && counts.dying === 0;
  const oldest = isCalm ? alive.findLast(({ why }) => why === "update") : undefined;
  const goesNow = (one: Leaving): boolean =>
    one.why !== "update" || one === oldest || !isReady(one.instance);
  return { kills: alive.filter(goesNow) };
}

function standing(sight: Sight): Standing {
  const { service, counts } = sight;
  const all = membersOf(sight);
  const { seen, staying, needs, mistake } = all;
  const waiting = needs.filter((_, number) => mayAwaitVolume(staying[number]));
  const volumeProblem = mistake ?? waiting.map((need) => need.problem).find(Boolean);
  const known = { wanted: service.spec.instances, isWhole: hasAllReady(sight), volumeProblem };
  if (known.isWhole || isBlocked(service.holds, "new-version")) return known;
  // Only an exclusive member is still seen on a lost node.
  if (service.spec.exclusive && seen.some(isLostSight)) return { ...known, shortage: "held" };
  const home = () =>
    needs.map((need, number) => (staying[number] ? undefined : need.homeFor())).find(Boolean);
  return { ...known, home, shortage: shortageOfMembers(service, counts, absentOf(sight, all)) };
}

/** An agent pulls the image first, which may take longer than a volume's problem lasts. */
function mayAwaitVolume(one: Instance | undefined): boolean {
  return one?.state === "TASK_STAGING" && !isPulling(one.awaits);
}

/**
 * How many members cannot run, because their node is lost. A member has no home after its node was
 * forgotten. One that was never there is not absent.
 */
function absentOf({ service, cluster }: Sight, { staying, needs }: Members): number {
  const isAbsent = ({ homes }: VolumeNeed, number: number): boolean => {
    const one = staying[number];
    if (one) return isLostSight(one);
    if (homes.length > 0) return homes.some(cluster.nodes.facts.isLost);
    return service.search.unplaced && cluster.versions.hadAll(service.spec);
  };
  return needs.filter(isAbsent).length;
}

/** The instances that must stop, sooner or later. */
function leavingOf(
  { service: { spec, version, holds }, cluster: { nodes }, at: { nowMs } }: Sight,
  { seen, staying, needs, mistake }: Members,
  handsOver: Instance | undefined,
): Leaving[] {
  const isWrong = mistake !== undefined;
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
    !isWrong && one.version !== version && (one === handsOver || !isKept(holds, one));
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
