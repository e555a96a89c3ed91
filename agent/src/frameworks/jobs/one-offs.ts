/**
 * Places the one-offs of jobs and services. Nothing of them is stored, because none outlives its client: the
 * client asks for it until it is attached, and the node ends it when the client leaves.
 */
import type { OneOffView } from "../../contract/index";
import { type JobSpec, jobLimits } from "../../model/job";
import type { Offer } from "../../model/sharing/offer";
import { evenRank } from "../../model/sharing/rank";
import type { RoomWant } from "../../model/sharing/room-want";
import type { Refusal, SchedulerCall } from "../../model/sharing/scheduler";
import { serviceOfOneOff } from "../../model/task/one-off";
import { isTerminal, type TaskRecord, taskResources } from "../../model/task/task";
import { taskLabels } from "../../model/task/task-labels";
import { ControlError } from "../../ports/control";
import type { Instant } from "../../ports/framework";
import { OfferPass } from "../kit/offer-pass";
import { Placing, type PlacingTerms, type Room } from "../kit/placement";
import { addRefusals, listRefusals, mergeRefusals } from "../kit/refusals";
import { rankerOf, resourcesOf } from "../kit/room-want";
import { VolumeNeed } from "../kit/volume-places";
import { volumeWaitOfMounts } from "./start-limit";
import type { JobsState } from "./state";
import { oneOffTaskOf, type OneOffWish } from "./task";

/** A client that waits asks several times a second. */
const clientWithinMs = 30_000;
/** How long a one-off waits for a node or a volume. A download has no limit. */
const roomWithinMs = 60_000;
const lookEveryMs = 1000;

interface OneOff {
  readonly task: string;
  /** The name of its job, or of its service. */
  readonly job: string;
  readonly isOfService: boolean;
  /** Monotonic, like `askedMs`. */
  readonly sinceMs: number;
  askedMs: number;
  /** Present until it has a node. */
  wanted?: Wanted | undefined;
  node?: string;
  volumes?: JobSpec["volumes"];
  state: OneOffView["state"];
  message: string;
  isKilled?: true;
}

interface Wanted extends OneOffWish {
  /** undefined: it has seen no offer yet. */
  refusals?: readonly Refusal[];
}

export class OneOffPlacer {
  private readonly all = new Map<string, OneOff>();
  private isSeekingAnew = false;
  private lookedMs = 0;

  constructor(private readonly state: JobsState) {}

  /** The same key names the same one-off. Throws ControlError. */
  start(wish: OneOffWish, { nowMs }: Instant): OneOffView {
    const { spec: job, request } = wish;
    const task = taskIdOf(job.name, request.key);
    const known = this.all.get(task);
    if (known) return this.viewOf(known);
    this.refuse(job);
    // A fixed port would keep the job's next run off the node.
    const wanted = { ...wish, spec: { ...job, ports: [] } };
    const times = { sinceMs: nowMs, askedMs: nowMs };
    const owner = { job: job.name, isOfService: wish.service !== undefined };
    const oneOff: OneOff = { task, ...owner, ...times, wanted, state: "waiting", message: "" };
    this.all.set(task, oneOff);
    this.isSeekingAnew = true;
    return this.viewOf(oneOff);
  }

  /** Asking also tells that the client still waits. Throws ControlError. */
  ask(job: string, key: string, { nowMs }: Instant): OneOffView {
    const oneOff = this.all.get(taskIdOf(job, key));
    if (!oneOff)
      throw new ControlError(
        "not-found",
        `the master knows no one-off '${key}' of '${job}': it has ended, or the master has changed. Run the command again`,
      );
    oneOff.askedMs = nowMs;
    return this.viewOf(oneOff);
  }

  get seeks(): boolean {
    return this.all.size > 0 && this.seeking().length > 0;
  }

  /** Whether a one-off has begun to seek a node since the last call. */
  takeNews(): boolean {
    const { isSeekingAnew } = this;
    this.isSeekingAnew = false;
    return isSeekingAnew;
  }

  deadlineMs(): number {
    return this.all.size === 0 ? Infinity : this.lookedMs + lookEveryMs;
  }

  /** The room that one-offs without a node ask of the pool. */
  wants(): RoomWant[] {
    const { nodes } = this.state;
    return this.seeking()
      .filter(({ wanted }) => wanted.refusals)
      .map(({ task, wanted: { spec } }) => ({
        workload: task,
        part: "",
        need: resourcesOf(spec, nodes.facts),
        count: 1,
        tier: "declared",
        ranker: (planned) => rankerOf(nodes, planned, (rooms) => this.termsOf(spec, rooms)),
      }));
  }

  /** Answers the offers that a one-off takes, and returns the others. */
  useOffers(offers: readonly Offer[]): { calls: SchedulerCall[]; left: readonly Offer[] } {
    const heldFor = offers[0]?.heldFor;
    const seeking = this.seeking().filter(({ task }) => (heldFor ?? task) === task);
    if (seeking.length === 0) return { calls: [], left: offers };
    const pass = new OfferPass(offers, this.state.nodes, this.state.random);
    for (const oneOff of seeking) this.place(oneOff, pass);
    const calls = pass.calls().filter((call) => call.kind === "accept");
    const taken = new Set(calls.flatMap(({ offerIds }) => offerIds));
    return {
      // The runs have not seen what is left of these offers.
      calls: calls.map((call) => ({ ...call, refuseMs: 0 })),
      left: offers.filter(({ id }) => !taken.has(id)),
    };
  }

  /** A new master also hears of the one-offs of earlier ones. */
  takeStatus({ spec, status }: TaskRecord, { nowMs }: Instant): SchedulerCall[] {
    const { taskId, state, node, message, uuid } = status;
    const job = spec.labels[taskLabels.job] ?? "";
    const isOfService = serviceOfOneOff(spec) !== undefined;
    const known = this.all.get(taskId) ?? {
      task: taskId,
      job,
      isOfService,
      sinceMs: nowMs,
      askedMs: nowMs,
    };
    const hasEnded = isTerminal(state) || state === "TASK_UNREACHABLE";
    const shown = hasEnded ? "ended" : state === "TASK_RUNNING" ? "running" : "waiting";
    this.all.set(taskId, { ...known, wanted: undefined, node, state: shown, message });
    return uuid === "" ? [] : [{ kind: "acknowledge", taskId, uuid }];
  }

  /** Ends the one-offs that must not go on, and forgets those about which nobody asks. */
  advance({ nowMs }: Instant): SchedulerCall[] {
    if (nowMs < this.deadlineMs()) return [];
    this.lookedMs = nowMs;
    const calls: SchedulerCall[] = [];
    for (const oneOff of this.all.values()) {
      const isLeft = nowMs > oneOff.askedMs + clientWithinMs;
      if (oneOff.state === "ended" && isLeft) this.all.delete(oneOff.task);
      if (oneOff.state === "ended" || oneOff.isKilled) continue;
      const reason = this.whyEnd(oneOff, isLeft, nowMs);
      if (reason === undefined) continue;
      if (!oneOff.wanted) calls.push({ kind: "kill", taskId: oneOff.task, reason });
      else Object.assign(oneOff, { wanted: undefined, state: "ended", message: reason });
      oneOff.isKilled = true;
    }
    return calls;
  }

  private whyEnd(oneOff: OneOff, isLeft: boolean, nowMs: number): string | undefined {
    if (!this.isDeclared(oneOff))
      return `the ${oneOff.isOfService ? "service" : "job"} was deleted`;
    if (oneOff.state === "running") return undefined;
    if (isLeft) return "its terminal has closed";
    if (nowMs < oneOff.sinceMs + roomWithinMs) return undefined;
    const lack = this.lackOf(oneOff);
    return lack && `it could not start within ${roomWithinMs / 1000} s: ${lack}`;
  }

  private isDeclared({ job, isOfService }: OneOff): boolean {
    if (isOfService) return this.state.hasService(job);
    const { spec, unread } = this.state.jobs.get(job) ?? {};
    return spec !== undefined || unread !== undefined;
  }

  /** undefined: it has its node and its volumes. */
  private lackOf({ task, wanted, volumes }: OneOff): string | undefined {
    if (!wanted) return volumeWaitOfMounts(this.state.volumes, volumes, task);
    const own = new Map(wanted.refusals?.map((one) => [one.node, one]));
    const merged = mergeRefusals(own, this.state.masterRefusals());
    return listRefusals(merged.length > 0 ? merged : [...own.values()]) || "no node is up";
  }

  private viewOf(oneOff: OneOff): OneOffView {
    const { task, node, state, message } = oneOff;
    const lack = state === "waiting" ? this.lackOf(oneOff) : undefined;
    return { task, node, state, message: lack ?? message };
  }

  private refuse(job: JobSpec): void {
    const attempt = { cause: "request", env: {}, failures: 0, earlier: [], waitedMs: 0 } as const;
    if (this.state.owner()?.plan(job, attempt))
      throw new ControlError(
        "invalid",
        `Covey keeps job '${job.name}' for its own work, so it takes no other command: name a job of your program`,
      );
    const open = [...this.all.values()].filter(({ state }) => state !== "ended");
    if (open.length >= jobLimits.oneOffs)
      throw new ControlError(
        "conflict",
        `the cluster has ${open.length} one-off commands, the most allowed: end one first. 'covey tasks' lists them`,
      );
  }

  private seeking(): (OneOff & { readonly wanted: Wanted })[] {
    return [...this.all.values()].filter((one): one is OneOff & { wanted: Wanted } => !!one.wanted);
  }

  private termsOf<R extends Room>(spec: JobSpec, rooms: readonly R[]): PlacingTerms<R> {
    const volumes = this.volumesOf(spec);
    const { facts } = this.state.nodes;
    return {
      need: spec,
      rooms,
      facts,
      tasks: [],
      explainVolumes: (room) => volumes?.explainForJob(room, spec.name),
      rankOf: (node) => ({ ...evenRank, isUnfit: facts.isUnfit(node, spec) }),
    };
  }

  private volumesOf({ volumes }: JobSpec): VolumeNeed | undefined {
    return volumes && new VolumeNeed(this.state.volumes, volumes, 0);
  }

  private place(oneOff: OneOff & { readonly wanted: Wanted }, pass: OfferPass): void {
    const { spec } = oneOff.wanted;
    const placing = new Placing(this.termsOf(spec, pass.rooms));
    const placement = placing.next();
    if (placement.kind === "refused") {
      const { refusals = [] } = oneOff.wanted;
      oneOff.wanted.refusals = addRefusals(refusals, placement.refusals, this.state.nodes.fit);
      return;
    }
    const { room } = placement;
    const volumes = this.volumesOf(spec)?.mounts;
    const task = oneOffTaskOf(oneOff.task, { ...oneOff.wanted, spec: { ...spec, volumes } }, room);
    placing.fill(taskResources(pass.launch(room, task)));
    Object.assign(oneOff, { wanted: undefined, node: room.node, volumes });
  }
}

/** No run has such an id, because a run's begins with a time. */
function taskIdOf(job: string, key: string): string {
  return `${job}.one-off.${key}`;
}
