/** Replaces the instances of the dead nodes, as far as the scheduler would. */
import { leastOf } from "../../model/scale";
import type { ServiceSpec } from "../../model/service";
import { taskLabels } from "../../model/task/task-labels";
import { roams } from "../../model/volume/record";
import type { Steps } from "../../ports/slices";
import type { Filled } from "../kit/forecast";
import type { Volumes } from "../kit/volume-places";
import { mayHaveHomes } from "../services/reconcile/homes";
import type { Instance } from "../services/state/instance";
import type { Death } from "./death";
import type { Survey } from "./survey";
import { inLaunchOrder, type Placed, Trial } from "./trial";

/** Where the instances of one service are after the death. */
export interface Fate {
  readonly spec: ServiceSpec;
  readonly staying: readonly Instance[];
  readonly lost: readonly Instance[];
  /** The nodes of the instances that start by themselves. */
  readonly moved: string[];
  /** The same for those that start when the dead nodes are forgotten. */
  readonly movedLater: string[];
  /** The instances whose data is on a dead node. */
  waiting: number;
  /** The instances without a place. */
  unplaced: number;
  refused?: Filled;
}

interface Course {
  readonly order: readonly ServiceSpec[];
  /** A new master knows no lost instance, so it keeps room for an exclusive one from the start. */
  readonly isMasterNew: boolean;
}

interface Attempt {
  readonly trial: Trial;
  readonly fates: readonly Fate[];
}

export interface Replaced {
  /** The worst fate of each service in any order. */
  readonly fates: readonly Fate[];
  /** One for each order. All that would give way to a declared task has left its rooms. */
  readonly trials: readonly Trial[];
}

/**
 * Where room is short, the order of the services decides who gets it. A new master places all in the
 * scheduler's order. The present one hears of lost instances one by one, and may also place them so.
 * A service must find its place in each order that can occur.
 */
export function* replaceInstances(death: Death): Steps<Replaced> {
  const { survey, dead } = death;
  const touched = [...dead]
    .flatMap((node) => survey.tasksOn.get(node) ?? [])
    .flatMap(({ service }) => survey.services.get(service) ?? []);
  const needConsul = death.hasMaster
    ? []
    : [...survey.services.values()].filter(({ consulToken }) => consulToken);
  const asHeard = [...new Set([...touched, ...survey.ailing, ...needConsul])];
  const attempts: Attempt[] = [];
  const trials: Trial[] = [];
  const isMasterNew = dead.has(survey.snapshot.master);
  const orders = [inLaunchOrder(asHeard), ...(isMasterNew ? [] : [asHeard])];
  // The pool may take any instance above a `min`.
  const victims = [false, true].map((takesFirst) => yieldingOf(survey, dead, takesFirst));
  for (const order of orders) {
    const course = { order, isMasterNew };
    const plain = yield* attempt(death, course, []);
    const forced: Attempt[] = [];
    for (const going of victims.filter(({ length }) => length > 0))
      forced.push(yield* attempt(death, course, going));
    const isShort = forced.length > 0 && plain.fates.some(({ unplaced }) => unplaced > 0);
    attempts.push(...(isShort ? forced : [plain]));
    trials.push(...(forced.length > 0 ? forced : [plain]).map(({ trial }) => trial));
  }
  const worst = new Map<string, Fate>();
  for (const fate of attempts.flatMap(({ fates }) => fates))
    if (fate.unplaced > (worst.get(fate.spec.name)?.unplaced ?? -1))
      worst.set(fate.spec.name, fate);
  return { fates: [...worst.values()], trials };
}

/** The tasks that give way to a declared instance: ending ones, yielding runs, and those above a `min`. */
export function yieldingOf(
  survey: Survey,
  dead: ReadonlySet<string>,
  takesFirst = false,
): Instance[] {
  const lives = ({ node }: Instance): boolean => !dead.has(node);
  const extras = survey.scaling.flatMap(({ name, scale }) => {
    if (!scale) return [];
    const own = (survey.instances.get(name) ?? []).filter(lives);
    return (takesFirst ? own.reverse() : own).slice(scale.min);
  });
  return [...extras, ...survey.fleeting.filter(lives)];
}

function* attempt(
  death: Death,
  { order, isMasterNew }: Course,
  going: readonly Instance[],
): Steps<Attempt> {
  const { survey, dead, hasMaster } = death;
  const trial = new Trial(survey, dead, going);
  const fates = order.map((spec): Fate => {
    const lost = (survey.instances.get(spec.name) ?? []).filter(({ node }) => dead.has(node));
    const staying = trial.staying(spec.name);
    return { spec, staying, lost, moved: [], movedLater: [], waiting: 0, unplaced: 0 };
  });
  const later: (() => void)[] = [];
  for (const fate of hasMaster ? fates : []) {
    if (fate.spec.volumes) placeMembers(fate, trial, death, later);
    else if (!fate.spec.everywhere) placeCounted(fate, trial, isMasterNew ? undefined : later);
    yield;
  }
  // The others have taken their room by the time that somebody forgets the node.
  for (const place of later) place();
  return { trial, fates };
}

/** Whether the instance has written to a Docker volume that only its node has. */
export function isResident(spec: ServiceSpec, { spec: { labels } }: Instance): boolean {
  return mayHaveHomes(spec) && !(taskLabels.networkVolumes in labels);
}

function placeCounted(fate: Fate, trial: Trial, later: (() => void)[] | undefined): void {
  const { spec, staying, lost } = fate;
  fate.waiting = lost.filter((one) => isResident(spec, one)).length;
  const count = leastOf(spec) - staying.length - fate.waiting;
  if (count <= 0) return;
  const waits = spec.exclusive && lost.length > 0;
  const place = () =>
    note(fate, waits ? fate.movedLater : fate.moved, count, trial.place(spec, count));
  if (waits && later) later.push(place);
  else place();
}

function placeMembers(fate: Fate, trial: Trial, death: Death, later: (() => void)[]): void {
  const { spec, staying, lost } = fate;
  const { dead, takenOver, survey } = death;
  const hasData = (volumes: Volumes, number: number): boolean =>
    (spec.volumes ?? []).every(({ volume }) => {
      const { states = [], members = 1 } = volumes.get(volume) ?? {};
      const one = states[members > 1 ? number : 0];
      return !one || roams(one) || (one.copy ? !dead.has(one.copy.node) : one.fresh);
    });
  const { volumes } = survey.snapshot;
  for (let number = 0; number < spec.instances; number++) {
    if (staying.some((one) => (one.spec.member ?? 0) === number)) continue;
    if (hasData(volumes, number) && !(spec.exclusive && lost.length > 0))
      note(fate, fate.moved, 1, trial.place(spec, 1, { number, volumes }));
    else if (hasData(takenOver, number))
      later.push(() =>
        note(fate, fate.movedLater, 1, trial.place(spec, 1, { number, volumes: takenOver })),
      );
    else fate.waiting++;
  }
}

function note(fate: Fate, nodes: string[], wanted: number, placed: Placed): void {
  nodes.push(...placed.nodes);
  fate.unplaced += wanted - placed.placed;
  if (placed.placed < wanted) fate.refused ??= placed;
}
