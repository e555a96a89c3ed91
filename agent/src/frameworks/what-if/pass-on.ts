/** Passes each outage on to the things that link to it, mount it, or lead their visitors to it. */
import { thingKey, thingTitle } from "../../contract/text/effect-words";
import type { Effect, Thing } from "../../contract/what-if";
import type { Survey } from "./survey";

/** An outage as a thing's users meet it, the mildest first. */
const levels = ["stays-up", "pauses", "unknown", "recoverable", "down"] as const;
type Level = (typeof levels)[number];

interface Outage {
  readonly effect: Effect;
  readonly level: Level;
}

function outageOf(effect: Effect): Outage {
  const { outcome, instances, recovery, breaksPromise, isExcused } = effect;
  if (outcome === "down")
    return { effect, level: recovery && !breaksPromise && !isExcused ? "recoverable" : "down" };
  if (outcome !== "does-not-fit") return { effect, level: outcome };
  if (instances?.staying) return { effect, level: "stays-up" };
  return { effect, level: instances?.moving ? "pauses" : "down" };
}

export function passOn({ users }: Survey, own: readonly Effect[]): Effect[] {
  const direct = new Map(own.map((one) => [thingKey(one), outageOf(one)]));
  const outages = new Map(direct);
  const queue = [...direct.values()].filter(({ level }) => level !== "stays-up");
  // A thing is queued again only at a higher level, or once for its volume, so cycles end.
  for (const source of queue)
    for (const user of users.get(thingKey(source.effect)) ?? []) {
      const key = thingKey(user);
      const before = outages.get(key);
      if (before && !isWorse(source, before)) continue;
      const outage = { ...source, effect: inherited(user, source, direct.get(key)?.effect) };
      outages.set(key, outage);
      queue.push(outage);
    }
  const effects = new Map(Array.from(outages, ([key, { effect }]) => [key, effect]));
  for (const { loss, ...volume } of own.filter(({ kind, loss }) => kind === "volume" && loss))
    for (const key of (users.get(thingKey(volume)) ?? []).map(thingKey)) {
      // Whatever keeps a service down, it returns without the data that its volume has lost.
      const effect = effects.get(key);
      if (effect && !effect.loss) effects.set(key, { ...effect, loss });
    }
  return [...effects.values()];
}

/** A service that only waits for its data takes the words of its volume, which name the way out. */
function isWorse(source: Outage, { effect, level }: Outage): boolean {
  const order = levels.indexOf(source.level) - levels.indexOf(level);
  const isBare = effect.outcome === "down" && !effect.cause && !effect.mend;
  return order > 0 || (order === 0 && isBare && source.effect.kind === "volume");
}

const states: Readonly<Record<Level, string>> = {
  "stays-up": "which stays up",
  pauses: "which pauses",
  unknown: "whose fate is unknown",
  recoverable: "which is down",
  down: "which is down",
};

function inherited(user: Thing, { effect: source, level }: Outage, own?: Effect): Effect {
  const outcome = level === "recoverable" ? "down" : level;
  const reason = `it needs ${thingTitle(source)}, ${states[level]}`;
  if (own && hasOwnFault(own)) {
    const isWorst = outcome === "down" || own.outcome !== "does-not-fit";
    return { ...own, ...(isWorst && { outcome }), reason: `${own.reason}; and ${reason}` };
  }
  const { kind, name } = source.cause ?? source;
  const { mend, recovery } = source;
  const loss = (source.kind === "volume" ? source.loss : undefined) ?? own?.loss;
  const { instances } = own ?? {};
  return { ...user, outcome, reason, loss, instances, mend, recovery, cause: { kind, name } };
}

/** Its own advice stays, because mending the other thing would not be enough. */
function hasOwnFault({ outcome, breaksPromise, isExcused }: Effect): boolean {
  return outcome === "does-not-fit" || breaksPromise === true || isExcused === true;
}
