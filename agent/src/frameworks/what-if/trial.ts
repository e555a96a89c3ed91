/** Runs the scheduler's own placement on a copy of the free resources, without some nodes. */
import type { Supply } from "../../contract/index";
import type { JobSpec } from "../../model/job";
import type { ServiceSpec } from "../../model/service";
import { evenRank } from "../../model/sharing/rank";
import { sumResources } from "../../model/sharing/resources";
import { servicesRole } from "../../model/sharing/role";
import { taskPortions } from "../../model/task/task";
import { type Filled, type SpareRoom, SpareRooms } from "../kit/forecast";
import type { NodeFacts } from "../kit/node-facts";
import { type Placement, Placing } from "../kit/placement";
import { QuotaRoom } from "../kit/quota-room";
import { VolumeNeed, type Volumes } from "../kit/volume-places";
import { freedomOf } from "../services/placement/launch";
import { taskBuilder } from "../services/placement/task";
import { launchTerms } from "../services/placement/terms";
import { type Instance, launched } from "../services/state/instance";
import { InstanceCounts } from "../services/state/instance-counts";
import { Service } from "../services/state/service-state";
import type { Survey } from "./survey";

const noDrains = { draining: new Set<string>(), reprieved: new Set<string>() };
const at = { nowMs: 0, wallMs: 0 };
const services = new WeakMap<ServiceSpec, Service>();

/** The order in which the scheduler lets services choose their nodes. */
export function inLaunchOrder(specs: Iterable<ServiceSpec>): ServiceSpec[] {
  return [...specs].sort(
    (a, b) => freedomOf({ spec: a }) - freedomOf({ spec: b }) || (a.name < b.name ? -1 : 1),
  );
}

export interface Placed extends Filled {
  /** One for each new instance. */
  readonly nodes: readonly string[];
}

export class Trial {
  readonly spare: SpareRooms;
  /** By service: the instances that this trial has placed. */
  readonly added = new Map<string, Instance[]>();
  /** The nodes that have got one of them. */
  readonly filled = new Set<string>();
  private readonly facts: NodeFacts;
  private readonly going: ReadonlySet<Instance>;

  /** `going`: tasks on the living nodes that give way. */
  constructor(
    private readonly survey: Survey,
    private readonly dead: ReadonlySet<string>,
    going: readonly Instance[] = [],
  ) {
    const { facts, imageHolders } = survey.snapshot;
    this.going = new Set(going);
    this.spare = new SpareRooms(supplyWithout(survey, dead), going);
    this.facts = {
      ...facts,
      tasksOn: (node) =>
        (survey.tasksOn.get(node) ?? []).flatMap((one) => (this.going.has(one) ? [] : one.spec)),
      explainImage: (image, node) =>
        imageHolders.get(image)?.every((one) => dead.has(one))
          ? "no living node keeps its image"
          : facts.explainImage(image, node),
    };
  }

  /** The instances of the service that run on, without those that the trial has placed. */
  staying(name: string): Instance[] {
    return (this.survey.instances.get(name) ?? []).filter((one) => this.stays(one));
  }

  /** `member`: the number of the one instance, and the volumes as it finds them. */
  place(spec: ServiceSpec, count: number, member?: { number: number; volumes: Volumes }): Placed {
    const service = services.getOrInsertComputed(spec, () => new Service(spec));
    const added = this.added.getOrInsert(spec.name, []);
    const counts = new InstanceCounts(service.version, noDrains);
    for (const one of [...this.staying(spec.name), ...added]) counts.add(one);
    const { volumes } = member ?? this.survey.snapshot;
    const cluster = { nodes: { facts: this.facts }, volumes, instances: () => this.instances() };
    const need = member && new VolumeNeed(volumes, spec.volumes ?? [], member.number);
    const launch = { service, count, ...(need && { member: { ...member, volumes: need } }) };
    const terms = launchTerms({ service, counts, cluster, at }, launch, this.spare.rooms);
    const build = taskBuilder(service);
    const nodes: string[] = [];
    const filled = this.spare.fill(terms, count, (room, ports) => {
      const task = build(room, ports, `trial-${added.length}`);
      if (need) Object.assign(task, { member: member.number, volumes: need.mounts });
      (room.tasks ??= []).push(task);
      added.push(launched(task, room.node, 0));
      nodes.push(room.node);
      this.filled.add(room.node);
    });
    return { ...filled, nodes };
  }

  /** Finds the node with the most free memory that takes a run of the job. It takes no room. */
  tryJob(job: JobSpec, volumes: Volumes): Placement<SpareRoom> {
    const { rooms } = this.spare;
    const need = new VolumeNeed(volumes, job.volumes ?? [], 0);
    const free = new Map(rooms.map((room) => [room.node, room.free.memMiB]));
    return new Placing({
      need: job,
      rooms,
      facts: this.facts,
      tasks: [],
      rankOf: (node) => ({ ...evenRank, load: -(free.get(node) ?? 0) }),
      explainVolumes: (room) => need.explain(room, false),
    }).next();
  }

  private stays(one: Instance): boolean {
    return !this.dead.has(one.node) && !this.going.has(one);
  }

  private *instances(): Iterable<Instance> {
    for (const own of this.survey.instances.values())
      for (const one of own) if (this.stays(one)) yield one;
    for (const own of this.added.values()) yield* own;
  }
}

function supplyWithout({ snapshot: { supply }, tasksOn }: Survey, dead: ReadonlySet<string>) {
  const quota = new QuotaRoom(supply);
  const lost = supply.nodes.filter(({ node }) => dead.has(node));
  const tasks = lost.flatMap(({ node }) => tasksOn.get(node) ?? []);
  const [own, others] = [true, false].map((is) =>
    tasks.filter(({ spec }) => (spec.framework === servicesRole) === is),
  );
  for (const { spec } of own ?? []) quota.giveBack(taskPortions(spec), false);
  // Other roles' guarantees lose the free room of the dead nodes, and may be owed their tasks again.
  quota.owe(
    sumResources([
      ...lost.flatMap(({ portions }) => portions),
      ...(others ?? []).flatMap(({ spec }) => taskPortions(spec)),
    ]),
  );
  return {
    nodes: supply.nodes.filter(({ node }) => !dead.has(node)),
    refusals: supply.refusals.filter(({ node }) => !dead.has(node)),
    ...quota.rest(),
  } satisfies Supply;
}
