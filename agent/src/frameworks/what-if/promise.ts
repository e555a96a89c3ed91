/** The promise that the cluster survives the death of any one server. */
import { thingKey } from "../../contract/text/effect-words";
import type { Breach, PromiseView } from "../../contract/what-if";
import { leastServers, tooFewServers } from "../../model/survival";
import type { Steps } from "../../ports/slices";
import { nodeWords } from "./death";
import { witnessesOf } from "./of-jobs";
import { ownEffects } from "./predict";
import { type PlannedChanges, settle } from "./settle";
import type { Snapshot } from "./snapshot";
import { Survey } from "./survey";

type Found = Breach & { nodes: string[] };

export function* judgePromise(present: Snapshot, changes?: PlannedChanges): Steps<PromiseView> {
  const unjudged = whyUnjudged(present, changes?.removed.nodes ?? []);
  if (unjudged !== undefined) return { unjudged, breaches: [] };
  const survey = yield* Survey.of(yield* settle(present, changes));
  const witnesses = yield* witnessesOf(survey);
  const [breaches, waiting] = [new Map<string, Found>(), new Map<string, Found>()];
  for (const node of survey.snapshot.nodes)
    for (const effect of yield* ownEffects(survey, witnesses, [node])) {
      const waits = effect.recovery !== undefined && !effect.isExcused;
      const list = effect.breaksPromise ? breaches : waits ? waiting : undefined;
      list?.getOrInsert(thingKey(effect), { ...effect, nodes: [] }).nodes.push(node);
    }
  return {
    breaches: [...breaches.values()],
    ...(waiting.size > 0 && { waiting: [...waiting.values()] }),
  };
}

/** A cluster that lacks a server is using its promise, and that server has a problem of its own. */
function whyUnjudged({ nodes, away, supply }: Snapshot, removed: readonly string[]) {
  if (nodes.filter((node) => !removed.includes(node)).length < leastServers) return tooFewServers;
  const closed = supply.refusals.flatMap(({ node, rule }) => (rule === "deactivated" ? [] : node));
  const missing = [...away, ...closed].filter((node) => !removed.includes(node));
  return missing.length > 0 ? `${nodeWords(missing)} takes no tasks at present` : undefined;
}
