import { isOlder } from "../model/node/version-order";

/**
 * The version of Covey: of its agents (in the mesh, the catalog and `covey --version`), its
 * provider and its constructs. The packages have the same version.
 */
export const version = "0.6.0";

/** The oldest agents that work together with this version. Older clusters upgrade through it. */
export const leastVersion = "0.5.0";

/** Why this version does not work with the node's agent, and the way out. undefined: it does. */
export function explainTooOld(node: string, runs: string): string | undefined {
  if (!isOlder(runs, leastVersion)) return undefined;
  return `node '${node}' runs Covey ${runs}, and Covey ${version} works only with agents of ${leastVersion} or later: deploy with Covey ${leastVersion} first, and then with ${version}`;
}
