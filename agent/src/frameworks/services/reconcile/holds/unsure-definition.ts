/** The scheduler does not act on a definition that may be wrong. */
import type { Hold } from "../../state/hold";
import type { Sight } from "../../state/sight";
import { unreadSentence } from "../../state/unread";

/**
 * The stored value of the service cannot be read, and its instances may be what that value wants, so
 * none is started or killed. If all instances have the version that was read last, the service goes
 * on in that version.
 */
export function unreadable({ service, counts }: Sight): Hold | undefined {
  const { spec, version, unread } = service;
  if (!unread) return undefined;
  const isFrozen =
    unread.isGuess || [...counts.instances.values()].some((one) => one.version !== version);
  return {
    reason: "unreadable",
    blocks: isFrozen ? ["launches", "kills"] : [],
    againMs: Infinity,
    explain: (agents) => ({ problem: unreadSentence(spec.name, unread, agents) }),
  };
}

/** The store has not answered this master yet. A needless launch is harmless, but a kill is not. */
export function oldCopy({ cluster }: Sight): Hold | undefined {
  if (cluster.isCertain) return undefined;
  return { reason: "old-copy", blocks: ["kills"], againMs: Infinity };
}
