/** No test finds a security notice or the end of a version's support, so a release needs a recent review. */
import { defaultImageTable, mendedPostgres } from "../../constructs/src/systems/default-images";
import {
  consulRelease,
  consulReviewed,
} from "../../provider/src/connection/supply/hashicorp-release";
import { nodeReviewed, pinnedNodes } from "../../provider/src/connection/supply/pinned-node";

interface Review {
  readonly name: string;
  readonly reviewed: string;
  /** The file that has the day. */
  readonly file: string;
}

const validForDays = 90;
const dayMs = 86_400_000;
const images = "constructs/src/systems/default-images.ts";
const supply = "provider/src/connection/supply";

/** Every program of others whose version Covey chooses for its users. */
export const reviews: readonly Review[] = [
  ...Object.values(defaultImageTable).map(({ image, reviewed }) => ({
    name: image,
    reviewed,
    file: images,
  })),
  {
    name: `PostgreSQL ${mendedPostgres.versions.join(", ")}`,
    reviewed: mendedPostgres.reviewed,
    file: images,
  },
  {
    name: `Consul ${consulRelease.version}`,
    reviewed: consulReviewed,
    file: `${supply}/hashicorp-release.ts`,
  },
  {
    name: `Node.js ${pinnedNodes.linux_amd64.version}`,
    reviewed: nodeReviewed,
    file: `${supply}/pinned-node.ts`,
  },
];

/**
 * @param day the day of the release's commit, so that an old release can be built again
 * @throws Error that names each program whose review is too old, or is no past day
 */
export function checkReviews(rows: readonly Review[], day: string): void {
  const due = rows.filter(({ reviewed }) => {
    const days = (Date.parse(day) - Date.parse(reviewed)) / dayMs;
    // The reviewer's time zone may be a day ahead.
    return !(days >= -1 && days <= validForDays);
  });
  if (due.length === 0) return;
  const names = due.map(({ name, reviewed, file }) => `${name} (reviewed ${reviewed} in ${file})`);
  throw new Error(
    `a release of ${day} needs a review of each default image, of Consul and of Node.js from the ${validForDays} days before, which these lack: ${names.join(", ")}. Review them as docs/internals/releases.md says, then set the day in those files`,
  );
}
