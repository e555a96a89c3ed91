import type {
  CanaryView,
  RolledBack,
  ServicePhase,
  ServiceView,
  WhyView,
} from "../../../contract/index";
import { shownProvision } from "../../../model/task/provision";
import type { Refusal } from "../../../model/sharing/scheduler";
import type { ServiceSpec } from "../../../model/service";
import type { Instance } from "../state/instance";
import { isLostSight, isReady } from "../../kit/known-task";
import {
  briefRefusals,
  explainRefusals,
  listRefusals,
  mergeRefusals,
  type Unplaced,
} from "../../kit/refusals";
import { crashSentence } from "../state/crashes";
import type { EverywherePlan } from "../reconcile/modes/everywhere";
import type { Failure, ServiceState } from "../state/service-state";
import { watchMsOf } from "../../../model/rollout";
import { scaleView } from "../scale/scale-view";
import { isWhole, lacksRoom, wantedOf } from "../state/service-state";
import type { InstanceCounts } from "../state/instance-counts";
import { refusalView, stopSentence, type Stops } from "../state/stops";
import { heldSentence, type Shortage, shortageView } from "../reconcile/shortage";
import { unreadSentence } from "../state/unread";
import { unreadySentence } from "./unready";
import { asWritten } from "../versions/version";

export interface ViewInput {
  readonly service: ServiceState;
  readonly counts: InstanceCounts;
  /** undefined: the service has a number of instances. */
  readonly everywhere?: EverywherePlan | undefined;
  /** As in `PlanInput`. */
  readonly canary?: number | undefined;
  /** Why an instance does not get its volumes. */
  readonly volumeProblem?: string | undefined;
  readonly shortage?: Shortage | undefined;
  readonly lostNodes: () => readonly string[];
  /** undefined: no member is asked to stop. */
  readonly stops?: Stops | undefined;
  /** Why the master offers no more of each node. */
  readonly refusals: readonly Refusal[];
  /** The master has just changed, and not all instances are known yet. */
  readonly recovering: boolean;
  /** As in `KernelView`. */
  readonly nowMs?: number;
  /** The version of each agent, by node. */
  readonly agents?: ReadonlyMap<string, string> | undefined;
}

export function viewService(input: ViewInput): ServiceView {
  const { service, counts } = input;
  const phase = phaseOf(input);
  const instances = [...counts.instances.values()];
  // An instance that is being killed may not have reported that yet.
  const ready = instances.filter((one) => isReady(one) && counts.isAlive(one));
  return {
    // The view has the version beside the spec.
    spec: {
      ...asWritten(service.spec),
      provision: shownProvision(service.spec.provision),
    },
    version: service.version,
    phase,
    ...withCrashes(input, troubleOf(input, phase)),
    ...(service.step &&
      !service.spec.marathon && {
        step: { ...service.step, job: service.spec.beforeUpdate ?? "" },
      }),
    ...(input.canary !== undefined && { canary: canaryView(input, input.canary) }),
    ...withShortage(input, phase),
    ...(cannotMove(input) && { cannotMove: true }),
    ...(input.stops?.refused && { stopRefused: refusalView(input.stops.refused, input.nowMs) }),
    ...(service.scaler && { scale: scaleView(service, shortSentence(input, phase), input.nowMs) }),
    nodes: input.everywhere?.nodes.length,
    running: instances.filter((one) => one.state === "TASK_RUNNING").length,
    healthy: ready.length,
    updated:
      input.everywhere?.ready ?? ready.filter((one) => one.version === service.version).length,
    failures: service.ended,
  };
}

function withShortage(input: ViewInput, phase: ServicePhase): Pick<ServiceView, "shortage"> {
  const { shortage, everywhere, lostNodes, recovering } = input;
  if (recovering) return {};
  if (shortage) return { shortage: shortageView(shortage, lostNodes()) };
  const lost = everywhere && phase === "running" ? lostNodes() : [];
  return lost.length > 0 ? { shortage: shortageView("updated", lost) } : {};
}

/** undefined: a service that has its `min` also has room for the extra instances that its load needs. */
function shortSentence(input: ViewInput, phase: ServicePhase): string | undefined {
  return phase === "running" && lacksRoom(input.service)
    ? explainNoPlace(input).problem
    : undefined;
}

function canaryView({ service: { spec }, counts }: ViewInput, wanted: number): CanaryView {
  const ready = Math.min(counts.goodReady, wanted);
  if (ready < wanted) return { ready, wanted, state: "starting" };
  return { ready, wanted, state: spec.update?.promote === "manual" ? "waits" : "watched" };
}

export function explainService(input: ViewInput): WhyView {
  const { service } = input;
  const view = viewService(input);
  return {
    service: service.spec.name,
    wanted: input.everywhere?.nodes.length ?? wantedOf(service),
    healthy: view.healthy,
    summary: summaryOf(input, view),
    ...(view.scale && { scale: view.scale }),
    refusals:
      service.unplaced && !input.recovering ? mergeRefusals(service.refusals, input.refusals) : [],
    failures: service.failures.map(failureView),
  };
}

/** How many nodes and instances the record of a rollback names. */
const evidenceKept = 20;

export type Evidence = Pick<RolledBack, "refusals" | "failures">;

/** The failures of the present version, node by node. A rollback makes the scheduler forget them. */
export function evidenceOf(input: ViewInput, atMs: number): Evidence {
  const { version, failures } = input.service;
  const ended = failures.filter((one) => one.version === version).map(failureView);
  const running = [...input.counts.instances.values()]
    .filter((one) => one.version === version)
    .sort((a, b) => Number(isReady(a)) - Number(isReady(b)))
    .map((one) => {
      const message = isReady(one) ? "stopped by the rollback" : "it did not become ready";
      return { taskId: one.taskId, node: one.node, message, atMs };
    });
  return {
    refusals: explainService(input).refusals.slice(0, evidenceKept),
    failures: (ended.length > 0 ? ended : running).slice(0, evidenceKept),
  };
}

function failureView({
  taskId,
  node,
  reason,
  message,
  atMs,
}: Failure): WhyView["failures"][number] {
  return { taskId, node, reason, message, atMs };
}

function phaseOf(input: ViewInput): ServicePhase {
  const { service, counts, recovering } = input;
  if (recovering) return "deploying";
  if (service.unread) return "unreadable";
  const struggles = service.backoff.rounds >= 2;
  const shrinks = input.stops !== undefined && counts.alive > service.spec.instances;
  if (isWhole(service, counts, input.everywhere) && !struggles && !shrinks) return "running";
  if (struggles) return "failing";
  if (lostOnlyOne(input) ?? input.volumeProblem) return "unplaceable";
  return lacksPlace(input) ? "unplaceable" : "deploying";
}

/**
 * Instances that are starting or ending may still leave room for the next. Members do not, and they may
 * never get ready without the one that has no place.
 */
function lacksPlace({ service, counts }: ViewInput): boolean {
  const hasMembers = service.spec.volumes !== undefined;
  // Before the job has succeeded, only the former version can lack a place.
  if (service.step) return false;
  return lacksRoom(service) && (hasMembers || counts.good === counts.goodReady);
}

function cannotMove(input: ViewInput): boolean {
  const { service, counts, recovering } = input;
  return !recovering && (service.stays !== undefined || (counts.moving > 0 && lacksPlace(input)));
}

function canarySentence({ spec }: ServiceState, { ready, wanted, state }: CanaryView): string {
  const tried = `${ready} of ${wanted} instances of the new version are ready beside the old one`;
  if (state === "starting") return tried;
  return state === "watched"
    ? `${tried}, and the others follow when these have been ready for ${watchMsOf(spec) / 1000} s`
    : `${tried}: 'covey promote ${spec.name}' lets the others follow, 'covey rollback ${spec.name}' rolls the new version back`;
}

/** Instances count once their agents have come back. */
const notYetKnown =
  "the master has just changed and agents are still coming back: what runs is not yet known";

type Trouble = Pick<ServiceView, "problem" | "brief">;

/** Crashes are the service's problem while it has no other. */
function withCrashes(
  { service: { spec, crashes }, nowMs }: ViewInput,
  trouble: Trouble,
): Trouble & Pick<ServiceView, "crashing"> {
  const crashing = crashSentence(spec.name, crashes, nowMs);
  if (crashing === undefined) return trouble;
  return { ...trouble, problem: trouble.problem ?? crashing, crashing };
}

function troubleOf(input: ViewInput, phase: ServicePhase): Trouble {
  const { service } = input;
  if (input.recovering) return { problem: notYetKnown };
  if (service.unread)
    return { problem: unreadSentence(service.spec.name, service.unread, input.agents) };
  if (service.step) return { problem: stepSentence(service, service.step) };
  if (service.kept?.why) return { problem: service.kept.why };
  if (phase === "failing") return explainFailing(service);
  const lost = lostOnlyOne(input);
  if (lost) return { problem: lostSentence(lost) };
  return phase === "unplaceable" ? explainUnplaceable(input) : { problem: waitSentence(input) };
}

function explainUnplaceable(input: ViewInput): Trouble {
  const { service, counts, shortage, volumeProblem } = input;
  const problem =
    volumeProblem ?? (shortage === "held" ? heldSentence(service, counts) : undefined);
  return problem === undefined ? explainNoPlace(input) : { problem };
}

/** undefined: the service has not waited for any of its instances for long. */
function waitSentence({ service, counts, stops, nowMs }: ViewInput): string | undefined {
  const refused = stops?.refused && refusalView(stops.refused, nowMs);
  if (refused?.isLasting) return stopSentence(refused);
  return service.stays ?? unreadySentence(counts, nowMs);
}

function explainNoPlace({ service, everywhere, refusals: ofMaster }: ViewInput): Trouble {
  const refusals = mergeRefusals(service.refusals, ofMaster);
  if (everywhere)
    return {
      problem: missingSentence(service.spec.name, refusalsOn(everywhere.launchOn, refusals)),
    };
  const what = asUnplaced(service.spec);
  return { problem: explainRefusals(what, refusals), brief: briefRefusals(what, refusals) };
}

/** The old version stays until the job has succeeded. */
function stepSentence(
  { spec: { beforeUpdate = "", marathon } }: ServiceState,
  step: NonNullable<ServiceState["step"]>,
): string {
  if (marathon)
    return `the new version starts when its dependencies have all their instances ready: ${marathon.after?.join(", ") ?? ""}`;
  if (step.state === "running" && step.lostOn)
    return `job '${beforeUpdate}' ran on ${step.lostOn.join(", ")}, which is lost, so nobody knows whether it has ended. The update goes on when the server is back. If it is gone for good, run ${step.lostOn.map((node) => `'covey forget ${node}'`).join(" and ")}, and deploy again`;
  if (step.state === "running")
    return `job '${beforeUpdate}' runs first: the new version starts when it has succeeded`;
  if (step.run === undefined)
    return `the new version waits for job '${beforeUpdate}', and ${step.message}: create it, or leave out beforeUpdate`;
  return `job '${beforeUpdate}' failed before the update, so the old version stays (${step.message}): correct it and deploy again, or try it again with 'covey retry ${beforeUpdate} ${step.run}'`;
}

/**
 * The instance of an exclusive service that may still run on a lost node: there is no second one.
 */
function lostOnlyOne({ service, counts }: ViewInput): Instance | undefined {
  if (!service.spec.exclusive) return undefined;
  return [...counts.instances.values()].find(isLostSight);
}

function lostSentence({ service, taskId, node }: Instance): string {
  return (
    `node '${node}' is lost, and task ${taskId} may run on there: '${service}' is exclusive, so another is started when the node is back, ` +
    `or when you declare it gone (covey forget ${node}, or its 'covey_node' destroyed)`
  );
}

function explainFailing({ spec: { name }, version, failures, ended }: ServiceState): Trouble {
  const last = failures.find((failure) => failure.version === version);
  // The agent's message has the registry's answer and the way out.
  if (last?.reason === "image-not-found")
    return { problem: `no instance of '${name}' can be started: ${last.message}` };
  // The instance was never launched, so it has no log.
  if (last?.reason === "task-invalid")
    return { problem: `the master refuses an instance of '${name}': ${last.message}` };
  const what = last
    ? `${last.message} (task ${last.taskId} on ${last.node})`
    : "the cause is not known";
  return {
    problem: `instances of '${name}' end again and again, ${ended} so far; the last: ${what}; see its log, then change the service`,
    brief:
      last &&
      `instances end again and again, ${ended} so far. The last, on ${last.node}: ${last.message}`,
  };
}

/** Why none of these nodes takes an instance, and the way out. */
export function unplaceableSentence(spec: ServiceSpec, refusals: readonly Refusal[]): string {
  return explainRefusals(asUnplaced(spec), refusals);
}

function asUnplaced({ name, cpus, memMiB, sharedPorts, scale }: ServiceSpec): Unplaced {
  const portsWayOut =
    sharedPorts === undefined
      ? "Leave 'hostPort' out, choose one that is free, or add a node"
      : "Choose other 'sharedPorts', or add a node where they are free";
  return {
    name,
    cpus,
    memMiB,
    unit: "instance",
    portsWayOut,
    countedBy: scale ? "scale" : "instances",
  };
}

/** One refusal for each of these nodes. A node that is being offered has no reason yet. */
function refusalsOn(nodes: ReadonlySet<string>, refusals: readonly Refusal[]): Refusal[] {
  const known = new Map(refusals.map((one) => [one.node, one]));
  const message = "it is being offered";
  return [...nodes].map((node) => known.get(node) ?? { node, rule: "offered", message });
}

/** Says which nodes have no room for their instance, and the way out. */
export function missingSentence(name: string, refusals: readonly Refusal[]): string {
  const [{ node } = { node: "NODE" }] = refusals;
  const them = refusals.length > 1 ? "them" : "the node";
  return (
    `'${name}' has no room on ${listRefusals(refusals)}. ` +
    `Free ${them}, ask for less, or leave ${them} out by a constraint (node UNLIKE ${node})`
  );
}

function summaryEverywhere(
  input: ViewInput,
  { nodes, ready }: EverywherePlan,
  { phase, problem }: ServiceView,
): string {
  if (nodes.length === 0)
    return "no node meets its constraints: each node that does will have an instance";
  const counted = `${ready} of ${nodes.length} nodes have a healthy instance`;
  if (problem !== undefined) return `${counted}: ${problem}`;
  return phase === "running" ? counted : `${counted}, the others are starting${awaited(input)}`;
}

function summaryOf(input: ViewInput, view: ServiceView): string {
  const { service, recovering } = input;
  const wanted = wantedOf(service);
  if (recovering) return notYetKnown;
  if (view.stopRefused && view.problem === undefined) return stopSentence(view.stopRefused);
  if (view.canary && view.problem === undefined) return canarySentence(service, view.canary);
  if (input.everywhere) return summaryEverywhere(input, input.everywhere, view);
  return summaryOfCount(input, view, wanted);
}

function summaryOfCount(input: ViewInput, view: ServiceView, wanted: number): string {
  if (view.phase === "running" && view.problem === undefined && view.updated >= wanted)
    return wanted === 0 ? "no instances are wanted" : `all ${wanted} instances run and are healthy`;
  const counted = `${view.updated} of ${wanted} instances are ready`;
  if (view.problem !== undefined) return `${counted}: ${view.problem}`;
  const old = view.healthy - view.updated;
  const others = old > 0 ? `${old} of an older version still serve` : missingWords(input, view);
  return `${counted}, ${others}${awaited(input)}`;
}

function missingWords({ service, counts }: ViewInput, { scale }: ServiceView): string {
  if (scale?.short !== undefined) return `and ${scale.short}`;
  if (service.awaitsRoom)
    return "and tasks that yield or are above a min are stopping to make room for the others";
  const isWaiting = service.spec.yields === true && counts.good === counts.goodReady;
  return isWaiting ? "the others wait for spare capacity" : "the others are starting";
}

/** The agent's reason why an instance of the present version waits. '': no agent has given one. */
function awaited({ service, counts }: ViewInput): string {
  const waiting = [...counts.instances.values()].find(
    (one) => one.version === service.version && one.awaits !== undefined && counts.isAlive(one),
  );
  return waiting ? `; on ${waiting.node}: ${waiting.awaits ?? ""}` : "";
}
