import { createHmac } from "node:crypto";
import { accessOf } from "../cluster-client";
import { seedOf } from "../keys/access-key";
import type { Balancing } from "./balancing";

/** The token for the figures: the same in all instances and after each change. */
export function statusTokenOf(cluster: string, name: string): string {
  return derived(cluster, `covey status\0${name}`);
}

/** The password of the statistics page. null: there is no such page. */
export function statsPasswordOf(
  model: Pick<Balancing, "name" | "stats"> & { readonly cluster: string },
): string | null {
  const { cluster, name, stats } = model;
  return stats && (stats.password ?? derived(cluster, `covey stats\0${name}`).slice(0, 32));
}

function derived(cluster: string, text: string): string {
  return createHmac("sha256", seedOf(accessOf(cluster)))
    .update(text)
    .digest("hex");
}
