import { createHmac } from "node:crypto";
import { accessOf } from "../cluster-client";
import { seedOf } from "../keys/access-key";

/** The token for the figures: the same in all instances and after each change. */
export function statusTokenOf(cluster: string, name: string): string {
  const text = `covey status\0${name}`;
  return createHmac("sha256", seedOf(accessOf(cluster)))
    .update(text)
    .digest("hex");
}
