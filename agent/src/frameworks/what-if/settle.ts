/**
 * The promise is about the program, and not about this minute. So it is judged on the cluster as it
 * will be when planned changes, rollouts and runs are over, and all that is declared has its place.
 */
import { footprints, type plannedChangesFields } from "../../contract/what-if";
import type { Fields, StoredOf } from "../../model/definition/field";
import { readStored } from "../../model/definition/read";
import { jobFields } from "../../model/job";
import { leastOf } from "../../model/scale";
import { serviceFields, type ServiceSpec } from "../../model/service";
import { canonicalJson } from "../../model/fingerprint";
import { jobsRole } from "../../model/task/task-labels";
import { freshMember, recordFields, roams, type Volume } from "../../model/volume/record";
import type { Steps } from "../../ports/slices";
import { isDying } from "../kit/known-task";
import type { Instance } from "../services/state/instance";
import { specVersion } from "../services/versions/version";
import type { Snapshot } from "./snapshot";
import { withComingStandbys } from "./coming-standbys";
import { Survey } from "./survey";
import { inLaunchOrder, Trial } from "./trial";

export type PlannedChanges = StoredOf<typeof plannedChangesFields>;

export function* settle(present: Snapshot, changes?: PlannedChanges): Steps<Snapshot> {
  const snapshot = changes ? withChanges(present, changes) : present;
  const removed = new Set(changes?.removed.nodes);
  const survey = yield* Survey.of(snapshot);
  const going = new Set(goingOf(survey, present).filter(({ node }) => !removed.has(node)));
  const trial = new Trial(survey, removed, [...going]);
  const volumes = new Map(snapshot.volumes);
  const wanting = [...survey.services.values()].filter(
    (spec) => spec.everywhere ?? trial.staying(spec.name).length < leastOf(spec),
  );
  for (const spec of inLaunchOrder(wanting)) {
    placeMissing(spec, trial, volumes);
    yield;
  }
  const staying = snapshot.tasks.filter((one) => !going.has(one) && !removed.has(one.node));
  const tasks = [...staying, ...[...trial.added.values()].flat()].map((one): Instance => ({
    ...one,
    state: "TASK_RUNNING",
    healthy: true,
  }));
  const nodes = snapshot.nodes.filter((node) => !removed.has(node));
  const settled = { ...snapshot, nodes, volumes, tasks, supply: trial.spare.left() };
  return { ...settled, standbys: withComingStandbys(settled, survey, trial.spare.rooms) };
}

/** Runs of jobs, ending tasks, instances beyond the declared number, and those that a change replaces. */
function goingOf({ snapshot, services, instances }: Survey, present: Snapshot): Instance[] {
  const surplus = [...instances].flatMap(([name, own]) => {
    const spec = services.get(name);
    if (!spec || shapeOf(spec) !== shapeOf(present.services[name])) return own;
    const current = own.filter((one) => one.version === specVersion(spec));
    const kept = spec.everywhere ? current : current.slice(0, leastOf(spec));
    return kept.length === own.length ? [] : own.filter((one) => !kept.includes(one));
  });
  const ending = snapshot.tasks.filter((one) => isDying(one) || one.spec.framework === jobsRole);
  return [...surplus, ...ending];
}

const shapes = new WeakMap<ServiceSpec, string>();

/** Instances stay where they are while this stays the same. */
function shapeOf(spec: ServiceSpec | undefined): string | undefined {
  if (!spec) return undefined;
  return shapes.getOrInsertComputed(spec, () => {
    const { cpus, memMiB, gpus, ports, sharedPorts, constraints, volumes, everywhere } = spec;
    const sizes = { cpus, memMiB, gpus, ports, sharedPorts };
    return canonicalJson({ ...sizes, constraints, volumes, everywhere });
  });
}

const oncePerNode = { attribute: "node", operator: "UNIQUE", value: undefined } as const;

function placeMissing(spec: ServiceSpec, trial: Trial, volumes: Map<string, Volume>): void {
  const staying = trial.staying(spec.name);
  if (spec.everywhere) {
    const constraints = [...spec.constraints, oncePerNode];
    trial.place({ ...spec, constraints, version: specVersion(spec) }, Infinity);
  } else if (!spec.volumes) trial.place(spec, leastOf(spec) - staying.length);
  else
    for (let number = 0; number < spec.instances; number++) {
      const running = staying.find((one) => (one.spec.member ?? 0) === number);
      const node = running?.node ?? trial.place(spec, 1, { number, volumes }).nodes[0];
      for (const mount of spec.volumes) {
        const volume = volumes.get(mount.volume);
        if (volume && node !== undefined) volumes.set(volume.name, madeOn(volume, number, node));
      }
    }
}

/** A new volume is made where its first task starts. */
function madeOn(volume: Volume, task: number, node: string): Volume {
  const { members, states, sizeMiB, storage } = volume;
  const number = members > 1 ? task : 0;
  const member = states[number];
  if (!member?.fresh || member.copy) return volume;
  const copy = { id: "planned", node, sizeMiB, storage, snapshots: [] };
  return { ...volume, states: states.with(number, { ...member, fresh: false, copy }) };
}

function withChanges(snapshot: Snapshot, changes: PlannedChanges): Snapshot {
  const { removed, voters } = changes;
  const services = changed(Object.values(snapshot.services), changes.services, removed.services, {
    own: footprints.services,
    // The version stays, so that only `shapeOf` decides about the instances.
    keep: (spec) => ({ ...spec, retired: undefined, version: specVersion(spec) }),
    make: (given) => readStored(serviceFields, { image: "planned", ...given }),
  });
  const jobs = changed(snapshot.jobs, changes.jobs, removed.jobs, {
    own: footprints.jobs,
    make: (given) => readStored(jobFields, { image: "planned", ...given }),
  });
  const volumes = changed(snapshot.volumes.values(), changes.volumes, removed.volumes, {
    own: footprints.volumes,
    keep: (volume) => ({ ...volume, removed: undefined }),
    make: (given) => readStored(recordFields, { uid: "planned", ...given }),
  });
  return {
    ...snapshot,
    services: Object.fromEntries(services),
    jobs: [...jobs.values()],
    volumes: new Map(
      Array.from(volumes, ([name, one]) => [name, withMembersOff(one, removed.nodes)]),
    ),
    ...(voters.length > 0 && { voters }),
  };
}

interface Kind<Spec> {
  /** The fields that a change sets. One that it leaves out has its default. */
  readonly own: Fields;
  readonly keep?: (stored: Spec) => Spec;
  readonly make: (given: object) => Spec;
}

function changed<Spec extends { readonly name: string }>(
  stored: Iterable<Spec>,
  planned: readonly { readonly name: string }[],
  removed: readonly string[],
  { own, keep = (same) => same, make }: Kind<Spec>,
): Map<string, Spec> {
  const all = new Map(Array.from(stored, (spec) => [spec.name, spec]));
  for (const name of removed) all.delete(name);
  const cleared = Object.fromEntries(Object.keys(own).map((name) => [name, undefined]));
  for (const given of planned) {
    const before = all.get(given.name);
    all.set(given.name, before ? { ...keep(before), ...cleared, ...given } : make(given));
  }
  return all;
}

/** The drain of a removed node moves its volumes, which then lie where a new one would. */
function withMembersOff(volume: Volume, nodes: readonly string[]): Volume {
  const states = Array.from({ length: volume.members }, (_, number) => {
    const member = volume.states[number] ?? freshMember;
    const moves = member.copy && !roams(member) && nodes.includes(member.copy.node);
    return moves ? freshMember : member;
  });
  return { ...volume, states };
}
