import type { Hold } from "../../state/hold";
import type { Sight } from "../../state/sight";
import { isUntried } from "../../versions/untried";
import { stopsFirst, wantsNone } from "./broken-nodes";

/**
 * A node refuses an instance whose image has a folder that would be lost. If an old instance must end
 * first, that is too late, because its own folders end with it. So its node looks at the image before.
 */
export function imageFolders(sight: Sight): Hold | undefined {
  const { service, counts } = sight;
  const { spec, version, answers } = service;
  const { state = "pulling", message } = answers.folders ?? {};
  if (state === "accepted" || !isUntriedUpdate(sight)) return undefined;
  if (state !== "refused" && !stopsFirst(sight)) return undefined;
  const old = [...counts.instances.values()].filter(
    (one) => counts.isAlive(one) && one.version !== version,
  );
  const [first] = old;
  if (!first || wantsNone(spec)) return undefined;
  return {
    reason: "folders",
    blocks: ["making-room"],
    keeps: new Set(old),
    againMs: Infinity,
    ...(state === "refused"
      ? { explain: () => ({ problem: message }) }
      : { requests: [{ kind: "folders", spec, node: first.node }] }),
  };
}

function isUntriedUpdate(sight: Sight): boolean {
  const { counts, cluster } = sight;
  return counts.alive !== counts.good && cluster.master?.asksFolders === true && isUntried(sight);
}
