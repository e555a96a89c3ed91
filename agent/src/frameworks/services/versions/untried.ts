import type { Sight } from "../state/sight";

/**
 * Whether the folders of the version's image must be checked. A version that has run is never
 * refused: its instances are replaced, wherever and whenever. Marathon's API promises no folder, and
 * its clients could not follow the refusal.
 */
export function isUntried({ service: { spec, version }, counts, cluster }: Sight): boolean {
  if (!cluster.master || spec.imageBuild || spec.marathon) return false;
  const hasRun = counts.version === version && counts.currentReady > 0;
  return !hasRun && cluster.versions.lastGood(spec.name) !== version;
}
