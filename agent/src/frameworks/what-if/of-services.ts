/** The cost of a death for services, apart from what is passed on to them. */
import type { Effect, Thing } from "../../contract/what-if";
import { leastOf } from "../../model/scale";
import { writesDockerVolume } from "../../model/task/image-folders";
import { isReady } from "../kit/known-task";
import { type Death, nodeWords, theMaster, untilForgotten, type Verdict } from "./death";
import { type Amounts, explainNoPlace, lacksRoom, sumOf } from "./no-place";
import { type Fate, isResident } from "./replacing";

interface Case extends Fate {
  readonly thing: Thing;
  /** Whether a ready instance runs on. */
  readonly serves: boolean;
  readonly newNode: Amounts;
  /** The dead nodes that have its instances or its data. */
  readonly deadNodes: readonly string[];
}

/** A new node must also hold the services that run on every node. */
export function newNodeFor({ survey }: Death, fates: readonly Fate[]): Amounts {
  const everywhere = [...survey.services.values()].filter((spec) => spec.everywhere);
  return sumOf([
    ...everywhere.map((spec) => [spec, 1] as const),
    ...fates.map(
      ({ spec, moved, movedLater, unplaced }) =>
        [spec, moved.length + movedLater.length + unplaced] as const,
    ),
  ]);
}

export function effectOnService(fate: Fate, death: Death, newNode: Amounts): Effect {
  const { spec, staying, moved, lost } = fate;
  const thing = death.survey.thingOf(spec);
  const homes = (spec.volumes ?? []).flatMap(
    ({ volume }) => death.survey.snapshot.volumes.get(volume)?.states[0]?.copy ?? [],
  );
  const deadNodes = [...lost, ...homes]
    .map(({ node }) => node)
    .filter((one) => death.dead.has(one));
  const one = { ...fate, thing, newNode, deadNodes, serves: staying.some(isReady) };
  const verdict = death.hasMaster ? verdictOf(one, death) : withoutMaster(one);
  const missing = spec.everywhere ? 0 : Math.max(0, leastOf(spec) - staying.length - moved.length);
  return {
    ...thing,
    ...verdict,
    instances: { staying: staying.length, moving: moved.length, missing },
    // It is a standing problem of its own if a service is not whole before the death.
    ...(lost.length === 0 && { breaksPromise: undefined }),
  };
}

function withoutMaster({ spec, serves, lost }: Case): Verdict {
  const down = { outcome: "down", cause: theMaster } as const;
  if (spec.consulToken) return { ...down, reason: "it needs Consul, which has no majority" };
  if (!serves) return { ...down, reason: "no master starts an instance" };
  if (lost.length === 0) return { outcome: "stays-up", reason: "its instances run on" };
  const reason = "its other instances run on, but DNS may go on leading clients to the dead ones";
  return { outcome: "unknown", reason };
}

function verdictOf(one: Case, death: Death): Verdict {
  const { spec, lost, movedLater, deadNodes } = one;
  if (one.refused) return ofUnplaced(one, one.refused);
  if (lost.some((instance) => isResident(spec, instance))) return ofDockerVolume(one);
  if (movedLater.length > 0 && !one.serves) {
    const reason = `it starts on ${nodeWords(movedLater)} when ${nodeWords(deadNodes)} is known to be off`;
    return untilForgotten(death, deadNodes, reason);
  }
  if (one.waiting > 0) return ofMembers(one);
  if (lost.length === 0 && !one.serves)
    return { outcome: "unknown", reason: "it has no ready instance at present" };
  return spec.everywhere ? ofEverywhere(one) : ofMoved(one);
}

function ofUnplaced(one: Case, refused: NonNullable<Fate["refused"]>): Verdict {
  const { spec, thing, newNode, unplaced, staying, moved, serves } = one;
  const { reason, mend } = explainNoPlace({ ...refused, thing, need: spec, newNode });
  const counted = `${unplaced} of ${leastOf(spec)} instances ${unplaced === 1 ? "has" : "have"} no place: ${reason}`;
  // A definition that allows one instance on each node has asked for fewer instances on fewer nodes.
  if (!lacksRoom(refused) && staying.length + moved.length > 0)
    return { outcome: serves ? "stays-up" : "pauses", reason: counted };
  return { outcome: "does-not-fit", reason: counted, mend, breaksPromise: true };
}

function ofDockerVolume({ spec, lost, serves }: Case): Verdict {
  return {
    outcome: serves ? "stays-up" : "down",
    reason: `only ${nodeWords(lost.map(({ node }) => node))} has the Docker volume of an instance`,
    loss: { kind: "everything" },
    mend: `keep the data of service '${spec.name}' in a volume of 'addVolume'`,
    breaksPromise: true,
  };
}

/** Its volume tells whether the others can go on, and passes that on. */
function ofMembers({ staying, thing }: Case): Verdict {
  if (thing.kind === "system") {
    const reason = "it may pause while its other members take over";
    return { outcome: "pauses", reason, loss: { kind: "unreplicated" } };
  }
  return { outcome: staying.length > 0 ? "pauses" : "down", reason: "it waits for its data" };
}

function ofEverywhere({ spec, staying, serves }: Case): Verdict {
  if (staying.length === 0)
    return {
      outcome: "does-not-fit",
      reason: "no other node runs it",
      mend: `add a node that meets the constraints of service '${spec.name}'`,
      breaksPromise: true,
    };
  return {
    outcome: serves ? "stays-up" : "pauses",
    reason: "it runs on the other nodes",
    ...(writesDockerVolume(spec) && { loss: { kind: "everything" } }),
  };
}

function ofMoved({ spec, moved, serves, staying }: Case): Verdict {
  const instances = moved.length === 1 ? "1 instance moves" : `${moved.length} instances move`;
  const reason =
    moved.length > 0 ? `${instances} to ${nodeWords(moved)}` : "enough instances are left";
  if (serves) return { outcome: "stays-up", reason };
  const isSingle = leastOf(spec) === 1 && staying.length === 0;
  // A system puts its keepers near its volume, and no program can change their number.
  const isBound = spec.volumes ?? spec.near ?? spec.exclusive;
  const mayDouble = isSingle && !isBound && spec.constraints.length === 0;
  const line = spec.scale ? "'min: 2' in the 'scale'" : "'instances: 2'";
  return {
    outcome: "pauses",
    reason,
    ...(mayDouble && { mend: `set ${line} on service '${spec.name}'` }),
  };
}
