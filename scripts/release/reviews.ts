/** No test finds a security notice or the end of a version's support, so a release needs a recent review. */
import type { DefaultImage } from "../../constructs/src/systems/default-images";

const validForDays = 90;
const dayMs = 86_400_000;

/**
 * @param day the day of the release's commit, so that an old release can be built again
 * @throws Error that names each default image whose review is too old, or is no past day
 */
export function checkImageReviews(rows: readonly DefaultImage[], day: string): void {
  const due = rows.filter(({ reviewed }) => {
    const days = (Date.parse(day) - Date.parse(reviewed)) / dayMs;
    // The reviewer's time zone may be a day ahead.
    return !(days >= -1 && days <= validForDays);
  });
  if (due.length === 0) return;
  const names = due.map(({ image, reviewed }) => `${image} (reviewed ${reviewed})`).join(", ");
  throw new Error(
    `a release of ${day} needs a review of each default image from the ${validForDays} days before, which these lack: ${names}. Review them as docs/internals/releases.md says, then set 'reviewed' in constructs/src/systems/default-images.ts`,
  );
}
