import type { Hold } from "../../state/hold";
import type { Sight } from "../../state/sight";
import { canaryOf } from "../canary";
import { formerStartsAtMs } from "../former-version";

const askAgainMs = 1000;

/**
 * A canary with `promote: "manual"` waits for `covey promote`, perhaps for days. The modes keep it at
 * its size, and the former version replaces the instances that it loses meanwhile.
 */
export function promotion(sight: Sight): Hold | undefined {
  const { service, cluster, at } = sight;
  const { spec, answers } = service;
  if (spec.update?.promote !== "manual" || canaryOf(sight) === undefined) return undefined;
  const hold = { reason: "promotion", blocks: [] } as const;
  if (!answers.former && cluster.versions.lastGood(spec.name) !== undefined)
    return {
      ...hold,
      againMs: at.nowMs + askAgainMs,
      requests: [{ kind: "former-version", spec }],
    };
  const startsAtMs = formerStartsAtMs(service);
  return { ...hold, againMs: startsAtMs > at.nowMs ? startsAtMs : Infinity };
}
