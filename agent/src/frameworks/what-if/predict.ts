/** Predicts the cost of the death of some nodes. It is a pure function of a snapshot. */
import type { Effect, Scenario, WhatIfView } from "../../contract/what-if";
import { majorityOf } from "../../model/mesh/electorate";
import type { Steps } from "../../ports/slices";
import { type Death, nodeWords, theMaster } from "./death";
import { effectsOnDomains } from "./of-domains";
import { effectsOnJobs, type Witnesses, witnessesOf } from "./of-jobs";
import { effectOnService, newNodeFor } from "./of-services";
import { afterTakeovers, effectsOnVolumes } from "./of-volumes";
import { passOn } from "./pass-on";
import { replaceInstances } from "./replacing";
import type { Snapshot } from "./snapshot";
import { isOutside, Survey } from "./survey";

/** `together` undefined: there is one scenario for each node that is not away. */
export function* predict(snapshot: Snapshot, together?: readonly string[]): Steps<WhatIfView> {
  const { nodes, away } = snapshot;
  const survey = yield* Survey.of(snapshot);
  const witnesses = yield* witnessesOf(survey);
  const each = nodes.flatMap((node) => (away.includes(node) ? [] : [[node]]));
  const scenarios: Scenario[] = [];
  for (const dying of together ? [together] : each) {
    const own = yield* ownEffects(survey, witnesses, dying);
    scenarios.push({ nodes: dying, effects: passOn(survey, own) });
    yield;
  }
  return { things: survey.things, away, scenarios };
}

/** The effects before any is passed on. Only these can break the promise. */
export function* ownEffects(
  survey: Survey,
  witnesses: Witnesses,
  dying: readonly string[],
): Steps<Effect[]> {
  const { away, voters } = survey.snapshot;
  const dead = new Set([...dying, ...away, ...forgottenVoters(survey.snapshot)]);
  const hasMaster = voters.filter((one) => !dead.has(one)).length >= majorityOf(voters);
  const death = { survey, dead, hasMaster, takenOver: afterTakeovers(survey, dead) };
  const { trials, fates } = yield* replaceInstances(death);
  const newNode = newNodeFor(death, fates);
  const effects = [
    ...effectsOnMaster(death),
    ...effectsOnVolumes(death),
    ...fates.map((fate) => effectOnService(fate, death, newNode)),
    ...(yield* effectsOnJobs({ death, trials, witnesses, newNode })),
    ...effectsOnDomains(death, fates),
    ...effectsOnFrameworks(death),
  ];
  return effects.map((one) =>
    one.breaksPromise && isExcused(survey, one)
      ? { ...one, breaksPromise: undefined, isExcused: true }
      : one,
  );
}

/** A forgotten voter is no node any more, but the majority is still counted with it. */
function forgottenVoters({ voters, nodes }: Snapshot): string[] {
  return voters.filter((one) => !nodes.includes(one));
}

function mendOfMajority(snapshot: Snapshot, lost: number): string | undefined {
  const forgotten = forgottenVoters(snapshot);
  if (forgotten.length > 0)
    return `start the forgotten voter ${nodeWords(forgotten)} again, or replace it by a new node in the program`;
  const needed = 2 * lost + 1;
  return needed <= 7 ? `set 'voters: ${needed}' on the cluster` : undefined;
}

/** Consul has a server on each voter, so both lose their majority together. */
function effectsOnMaster({ survey, dead, hasMaster }: Death): Effect[] {
  const { voters, master } = survey.snapshot;
  const lost = voters.filter((one) => dead.has(one));
  if (!hasMaster) {
    return [
      {
        ...theMaster,
        outcome: "down",
        reason: `${lost.length} of ${voters.length} voters ${lost.length === 1 ? "is" : "are"} lost, so there is no master and no Consul: running tasks go on, but nothing starts or changes`,
        mend: mendOfMajority(survey.snapshot, lost.length),
        ...(lost.length < voters.length && { recovery: "covey recover" }),
        breaksPromise: true,
      },
    ];
  }
  if (lost.length === 0) return [];
  const reason = dead.has(master)
    ? "the other voters elect a master; changes and new runs wait for some seconds"
    : "Consul may have to elect a leader; changes then wait for some seconds";
  return [{ ...theMaster, outcome: "pauses", reason }];
}

function effectsOnFrameworks({ survey, dead }: Death): Effect[] {
  const lost = [...dead].flatMap((node) => survey.tasksOn.get(node) ?? []).filter(isOutside);
  return Array.from(
    Map.groupBy(lost, ({ spec }) => spec.framework),
    ([name, tasks]) => ({
      kind: "framework",
      name,
      outcome: "unknown",
      reason: `it loses its tasks on ${nodeWords(tasks.map(({ node }) => node))}, and decides by itself what follows`,
      loss: { kind: "unknown" },
    }),
  );
}

/** A volume is also excused with all the services that mount it, and a domain with its service. */
function isExcused(survey: Survey, { kind, name, service = name }: Effect): boolean {
  const isOff = (spec?: { readonly survives?: boolean | undefined }) => spec?.survives === false;
  if (kind === "job") return isOff(survey.jobs.find((job) => job.name === name));
  if (kind !== "volume") return kind !== "cluster" && isOff(survey.services.get(service));
  return (
    isOff(survey.snapshot.volumes.get(name)) || survey.mounters.get(name)?.every(isOff) === true
  );
}
