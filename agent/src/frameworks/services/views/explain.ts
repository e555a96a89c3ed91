import type {
  CanaryView,
  RolledBack,
  ServicePhase,
  ServiceView,
  WhyView,
} from "../../../contract/index";
import { watchMsOf } from "../../../model/rollout";
import type { Refusal } from "../../../model/sharing/scheduler";
import { shownProvision } from "../../../model/task/provision";
import { isLostSight, isReady } from "../../kit/known-task";
import { leadingFirst } from "../../kit/leading-cause";
import { briefRefusals, explainRefusals, mergeRefusals } from "../../kit/refusals";
import { asUnplaced, missingSentence } from "../placement/no-place";
import type { Standing } from "../reconcile/modes/mode";
import { heldSentence, shortageView } from "../reconcile/shortage";
import { scaleView } from "../scale/scale-view";
import { crashSentence } from "../state/crashes";
import type { Failure } from "../state/failures";
import { type AgentVersions, holdFor, isBlocked, type Trouble } from "../state/hold";
import type { Instance } from "../state/instance";
import type { InstanceCounts } from "../state/instance-counts";
import { lacksRoom, type ServiceState } from "../state/service-state";
import { refusalView, stopSentence, type Stops } from "../state/stops";
import { asWritten } from "../versions/version";
import { unreadySentence } from "./unready";
import { withoutSecrets } from "../../../model/service";

/** The master's contribution to a view of a service. */
export interface KernelView {
  /** Why the master offers no more of each node. */
  readonly refusals: readonly Refusal[];
  /** The master has just changed, and not all instances are known yet. */
  readonly recovering: boolean;
  /** Monotonic. Without it, the view says nothing that depends on the time. */
  readonly nowMs?: number;
  readonly agents?: AgentVersions | undefined;
}

export interface ViewInput extends KernelView {
  readonly service: ServiceState;
  readonly counts: InstanceCounts;
  readonly standing: Standing;
  /** The result of `canaryOf`. */
  readonly canary: number | undefined;
  readonly lostNodes: () => readonly string[];
  /** undefined: no member is asked to stop. */
  readonly stops: Stops | undefined;
}

export function viewService(input: ViewInput): ServiceView {
  const { service, counts, standing } = input;
  const phase = phaseOf(input);
  const step = holdFor(service.holds, "job")?.job;
  const instances = [...counts.instances.values()];
  // An instance that is being killed may not have reported that yet.
  const ready = instances.filter((one) => isReady(one) && counts.isAlive(one));
  return {
    // The view has the version beside the spec.
    spec: {
      ...withoutSecrets(asWritten(service.spec)),
      provision: shownProvision(service.spec.provision),
    },
    version: service.version,
    phase,
    ...withCrashes(input, troubleOf(input, phase)),
    ...(step && { step: { ...step, job: service.spec.beforeUpdate ?? "" } }),
    ...(input.canary !== undefined && { canary: canaryView(input, input.canary) }),
    ...withShortage(input, phase),
    ...withStarved(instances),
    ...(cannotMove(input) && { cannotMove: true }),
    ...(input.stops?.refused && { stopRefused: refusalView(input.stops.refused, input.nowMs) }),
    ...(service.scaler && { scale: scaleView(service, shortSentence(input, phase), input.nowMs) }),
    nodes: standing.perNode && standing.wanted,
    running: instances.filter((one) => one.state === "TASK_RUNNING").length,
    healthy: ready.length,
    updated:
      standing.perNode?.ready ?? ready.filter((one) => one.version === service.version).length,
    failures: service.failures.ended,
  };
}

function withStarved(instances: readonly Instance[]): Pick<ServiceView, "starved"> {
  const one = instances.find(({ starved }) => starved !== undefined);
  return one
    ? { starved: `task ${one.taskId} on ${one.node} runs on, but ${one.starved ?? ""}` }
    : {};
}

function withShortage(input: ViewInput, phase: ServicePhase): Pick<ServiceView, "shortage"> {
  const { standing, lostNodes, recovering } = input;
  const { shortage, perNode } = standing;
  if (recovering) return {};
  if (shortage) return { shortage: shortageView(shortage, lostNodes()) };
  const lost = perNode && phase === "running" ? lostNodes() : [];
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
  const { spec, search, failures } = input.service;
  const view = viewService(input);
  const refusals =
    search.unplaced && !input.recovering ? mergeRefusals(search.refusals, input.refusals) : [];
  return {
    service: spec.name,
    wanted: input.standing.wanted,
    healthy: view.healthy,
    summary: summaryOf(input, view),
    ...(view.scale && { scale: view.scale }),
    refusals: leadingFirst(refusals, input.standing.home?.()),
    failures: failures.recent.map(failureView),
  };
}

/** How many nodes and instances the record of a rollback names. */
const evidenceKept = 20;

export type Evidence = Pick<RolledBack, "refusals" | "failures">;

/** The failures of the present version, node by node. A rollback makes the scheduler forget them. */
export function evidenceOf(input: ViewInput, atMs: number): Evidence {
  const { version, failures } = input.service;
  const ended = failures.recent.filter((one) => one.version === version).map(failureView);
  const running = [...input.counts.instances.values()]
    .filter((one) => one.version === version)
    .sort((a, b) => Number(isReady(a)) - Number(isReady(b)))
    .map((one) => {
      const message = isReady(one)
        ? "stopped by the rollback"
        : (one.awaits ?? "it did not become ready");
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
  const { service, counts, standing, recovering } = input;
  if (recovering) return "deploying";
  if (holdFor(service.holds, "unreadable")) return "unreadable";
  if (holdFor(service.holds, "folders")?.explain) return "unplaceable";
  if (holdFor(service.holds, "back-off")) return "failing";
  const shrinks = input.stops !== undefined && counts.alive > service.spec.instances;
  if (standing.isWhole && !shrinks) return "running";
  if (lostOnlyOne(input) ?? standing.volumeProblem) return "unplaceable";
  return lacksPlace(input) ? "unplaceable" : "deploying";
}

/**
 * Instances that are starting or ending may still leave room for the next. Members do not, and they may
 * never get ready without the one that has no place.
 */
function lacksPlace({ service, counts }: ViewInput): boolean {
  const hasMembers = service.spec.volumes !== undefined;
  // Before the job has succeeded, only the former version can lack a place.
  if (isBlocked(service.holds, "new-version")) return false;
  return lacksRoom(service) && (hasMembers || counts.good === counts.goodReady);
}

function cannotMove(input: ViewInput): boolean {
  const { service, counts, recovering } = input;
  const stays = holdFor(service.holds, "drain") !== undefined;
  return !recovering && (stays || (counts.moving > 0 && lacksPlace(input)));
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

/** Crashes are the service's problem while it has no other. */
function withCrashes(
  { service: { spec, failures }, nowMs }: ViewInput,
  trouble: Trouble,
): Trouble & Pick<ServiceView, "crashing"> {
  const crashing = crashSentence(spec.name, failures.crashes, nowMs);
  if (crashing === undefined) return trouble;
  return { ...trouble, problem: trouble.problem ?? crashing, crashing };
}

function troubleOf(input: ViewInput, phase: ServicePhase): Trouble {
  if (input.recovering) return { problem: notYetKnown };
  const ofHold = input.service.holds.find(({ explain }) => explain)?.explain?.(input.agents);
  if (ofHold) return ofHold;
  const lost = lostOnlyOne(input);
  if (lost) return { problem: lostSentence(lost) };
  return phase === "unplaceable" ? explainUnplaceable(input) : { problem: waitSentence(input) };
}

function explainUnplaceable(input: ViewInput): Trouble {
  const { service, counts } = input;
  const { shortage, volumeProblem } = input.standing;
  const problem =
    volumeProblem ?? (shortage === "held" ? heldSentence(service, counts) : undefined);
  return problem === undefined ? explainNoPlace(input) : { problem };
}

/** undefined: the service has not waited for any of its instances for long. */
function waitSentence({ service, counts, stops, nowMs }: ViewInput): string | undefined {
  const refused = stops?.refused && refusalView(stops.refused, nowMs);
  if (refused?.isLasting) return stopSentence(refused);
  return unreadySentence(service.spec, counts, nowMs);
}

function explainNoPlace({ service, standing, refusals: ofMaster }: ViewInput): Trouble {
  const refusals = mergeRefusals(service.search.refusals, ofMaster);
  if (standing.perNode)
    return {
      problem: missingSentence(service.spec.name, refusalsOn(standing.perNode.next(), refusals)),
    };
  const what = { ...asUnplaced(service.spec), home: standing.home?.() };
  return { problem: explainRefusals(what, refusals), brief: briefRefusals(what, refusals) };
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

/** One refusal for each of these nodes. A node that is being offered has no reason yet. */
function refusalsOn(nodes: ReadonlySet<string>, refusals: readonly Refusal[]): Refusal[] {
  const known = new Map(refusals.map((one) => [one.node, one]));
  const message = "it is being offered";
  return [...nodes].map((node) => known.get(node) ?? { node, rule: "offered", message });
}

function summaryEverywhere(input: ViewInput, { phase, problem, updated }: ServiceView): string {
  const { wanted } = input.standing;
  if (wanted === 0)
    return "no node meets its constraints: each node that does will have an instance";
  const counted = `${updated} of ${wanted} nodes have a healthy instance`;
  if (problem !== undefined) return `${counted}: ${problem}`;
  return phase === "running" ? counted : `${counted}, the others are starting${awaited(input)}`;
}

function summaryOf(input: ViewInput, view: ServiceView): string {
  const { service, standing, recovering } = input;
  if (recovering) return notYetKnown;
  if (view.stopRefused && view.problem === undefined) return stopSentence(view.stopRefused);
  if (view.canary && view.problem === undefined) return canarySentence(service, view.canary);
  if (standing.perNode) return summaryEverywhere(input, view);
  return summaryOfCount(input, view, standing.wanted);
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
  if (holdFor(service.holds, "room-coming"))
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
