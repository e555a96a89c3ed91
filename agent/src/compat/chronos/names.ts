import { createHash } from "node:crypto";

const longest = 63;

/** Chronos 2 took spaces and '#' too. No such name needs quotes in CSV or escapes in dot. */
export const namePattern = {
  regex: /^[\w .#-]+$/,
  rule: "one or more letters of ASCII, digits, spaces, '_', '.', '#' and '-'",
} as const;

/**
 * The name that a job of Chronos has in Covey. Chronos' names may have capitals, dots and
 * underscores; Covey's are DNS labels.
 */
export function jobNameOf(name: string): string {
  const label = name
    .toLowerCase()
    .replace(/[^a-z0-9-]/g, "-")
    .replace(/^(?![a-z])/, "job-")
    .replace(/-+$/, "");
  if (label.length <= longest) return label;
  const digest = createHash("sha256").update(name).digest("hex").slice(0, 8);
  return `${label.slice(0, longest - 9).replace(/-+$/, "")}-${digest}`;
}
