import type { VNode } from "preact";
import type { Standing } from "./tone";

export function Badge({ tone, label }: Standing): VNode {
  return <span class={`badge ${tone}`}>{label}</span>;
}

/** Quieter than a badge, for rows of a table. */
export function Status({ tone, label }: Standing): VNode {
  return <span class={`status ${tone}`}>{label}</span>;
}
