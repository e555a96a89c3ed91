import { evenRank, type Rank } from "../../model/sharing/rank";
import type { JobSpec } from "../../model/job";
import type { Offer } from "../../model/sharing/offer";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { taskResources } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import type { Instant } from "../../ports/framework";
import type { AttemptPlan } from "../kit/job-owner";
import { launchedTask } from "../kit/known-task";
import { OfferPass } from "../kit/offer-pass";
import { Placing, type PlacingTerms, type Room } from "../kit/placement";
import { addRefusals } from "../kit/refusals";
import { VolumeNeed } from "../kit/volume-places";
import { spreadingVolumes } from "../kit/volume-spread";
import { nextParts, type Place } from "./advance";
import { type JobState, specOf } from "./job-state";
import { addAttempt, liveAttempt, type Part, type Run } from "./run";
import type { JobsState } from "./state";
import { taskOf } from "./task";

type Accept = Extract<SchedulerCall, { readonly kind: "accept" }>;

/**
 * Places containers on the offered nodes. An offer is accepted once the attempts on its node are
 * stored, so that no later master starts them again. Until then the offer is held.
 */
export function useOffers(
  state: JobsState,
  offers: readonly Offer[],
  at: Instant,
): SchedulerCall[] {
  const pass = new OfferPass(offers, state.nodes, state.random);
  const nodes = [...state.nodes.fit.keys()].sort();
  const heldFor = offers[0]?.heldFor;
  const sweep = heldFor === undefined ? state.sweep : undefined;
  const line = heldFor === undefined ? longestWaiting(state) : [heldFor];
  for (const name of sweep?.next(line, String, pass.rooms) ?? line) {
    const job = state.jobs.get(name);
    if (job) launchJob(state, job, { pass, nodes, at }, heldFor !== undefined);
  }
  return pass.calls(sweep).flatMap((call) => (call.kind === "accept" ? hold(state, call) : call));
}

function launchJob(state: JobsState, job: JobState, offered: Offered, isHeld: boolean): void {
  for (const place of nextParts(state, job, offered.at)) {
    if (!isHeld && specOf(job, place.run)?.yields) continue;
    if (launchPart(state, place, offered)) continue;
    // Room may be held for a later part, which has other volumes or another node.
    if (!isHeld || offered.pass.rooms[0]?.tasks.length) return;
  }
}

/** Each round of offers asks, so it does not look at thousands of records. */
export function longestWaiting({ seeking }: JobsState, among?: Iterable<string>): string[] {
  const line = among
    ? Array.from(among, (name) => [name, seeking.get(name) ?? 0] as const)
    : [...seeking];
  return line.sort((a, b) => a[1] - b[1]).map((one) => one[0]);
}

interface Offered {
  readonly pass: OfferPass;
  readonly nodes: readonly string[];
  readonly at: Instant;
}

/** The definition of a part's next attempt, its volumes, and its rules. undefined: the job is deleted. */
export function placingOf(
  state: JobsState,
  { job, run, part }: Place,
  at: Instant,
): PartPlacing | undefined {
  const plan = state.planOf(job, run, part, at);
  if (!plan) return undefined;
  const { spec, member = Number(part.key), refusal, isEarly, mayOverdraw } = plan;
  const volumes = spec.volumes && new VolumeNeed(state.volumes, spec.volumes, member);
  const rankOf = (node: string): Rank => ({
    ...evenRank,
    isUnfit: state.nodes.facts.isUnfit(node, spec),
    load: loadOn(run, part, node),
  });
  const termsFor = <R extends Room>(rooms: readonly R[]): PlacingTerms<R> => ({
    need: spec,
    facts: state.nodes.facts,
    explainVolumes: (room) => refusal ?? volumes?.explainForJob(room, spec.name),
    rooms: spec.everywhere ? rooms.filter(({ node }) => node === part.key) : rooms,
    tasks: run.parts.flatMap((one) => state.tasks.get(liveAttempt(one)?.task ?? "") ?? []),
    rankOf: spreadingVolumes(rankOf, volumes, {
      volumes: state.volumes,
      tasks: state.tasks.values(),
    }),
  });
  return { spec, volumes, termsFor, isEarly, mayOverdraw };
}

interface PartPlacing extends Pick<AttemptPlan, "isEarly" | "mayOverdraw"> {
  readonly spec: JobSpec;
  readonly volumes: VolumeNeed | undefined;
  readonly termsFor: <R extends Room>(rooms: readonly R[]) => PlacingTerms<R>;
}

/** Returns whether further parts of the job may find a place. */
function launchPart(state: JobsState, place: Place, { pass, nodes, at }: Offered): boolean {
  const { job, run, part } = place;
  const found = placingOf(state, place, at);
  if (!found) return false;
  const { spec, volumes } = found;
  const { placing, placement, labels } = placeFor(state, run, found, pass.rooms);
  job.isEarly = found.isEarly;
  if (placement.kind === "refused") {
    job.refusals = addRefusals(job.refusals, placement.refusals, state.nodes.fit);
    job.home = volumes?.homeFor(spec.name);
    job.unplaced = true;
    return spec.everywhere === true || volumes?.isReplica === true;
  }
  const { room, ports, nextPort } = placement;
  const mounted = volumes ? { ...spec, volumes: volumes.mounts } : spec;
  const plain = taskOf({ spec: mounted, run, part, ports, nodes }, room);
  const task = pass.launch(room, { ...plain, labels: { ...plain.labels, ...labels } });
  placing.fill(taskResources(task));
  room.nextPort = nextPort;
  job.refusals = [];
  job.home = undefined;
  state.tasks.set(task.id, { isHeld: true, ...launchedTask(task, room.node, at.nowMs) });
  const number = part.count + 1;
  const { id, node } = { id: task.id, node: room.node };
  addAttempt(part, { number, task: id, node, state: "TASK_STAGING", message: "" });
  state.changed(job);
  return true;
}

/** Scheduled runs overdraw a node one after the other, because its real memory must hold them. */
function placeFor<R extends Room>(
  { tasks }: JobsState,
  { cause }: Run,
  { spec, termsFor, mayOverdraw }: PartPlacing,
  rooms: readonly R[],
) {
  const placing = new Placing(termsFor(rooms));
  const usual = { placing, placement: placing.next(), labels: {} };
  if (usual.placement.kind === "placed" || !mayOverdraw) return usual;
  const overdrawn = [...tasks.values()]
    .filter((one) => cause === "schedule" && taskLabels.overdraws in one.spec.labels)
    .map(({ node }) => node);
  const open = rooms.filter(({ node }) => !overdrawn.includes(node));
  const beyond = new Placing({ ...termsFor(open), need: { ...spec, cpus: 0, memMiB: 0 } });
  const placement = beyond.next();
  if (placement.kind === "refused") return usual;
  return { placing: beyond, placement, labels: { [taskLabels.overdraws]: "1" } };
}

/** Parts of a run spread over nodes, and a part avoids nodes where it has failed. */
function loadOn(run: Run, part: Part, node: string): number {
  const beside = run.parts.filter((one) => liveAttempt(one)?.node === node).length;
  return beside + part.attempts.filter((one) => one.node === node).length;
}

function hold(state: JobsState, call: Accept): SchedulerCall[] {
  const ids = call.operations.flatMap((one) => (one.kind === "launch" ? one.tasks : []));
  const jobs = ids.flatMap(({ id }) => state.jobs.get(id.split(".")[0] ?? "") ?? []);
  return state.onceWritten(jobs, () => [release(state, call)]);
}

/** Tasks that were given up in the meantime are not launched. */
function release(state: JobsState, { offerIds, operations }: Accept): SchedulerCall {
  // Runs that became due while the offer was held have not tried this node.
  const refuseMs = 0;
  const wanted = operations
    .flatMap((one) => (one.kind === "launch" ? one.tasks : []))
    .filter(({ id }) => state.tasks.get(id)?.isHeld);
  for (const { id } of wanted) {
    const task = state.tasks.get(id);
    if (task) task.isHeld = false;
  }
  return wanted.length > 0
    ? { kind: "accept", offerIds, operations: [{ kind: "launch", tasks: wanted }], refuseMs }
    : { kind: "decline", offerIds, refuseMs };
}
