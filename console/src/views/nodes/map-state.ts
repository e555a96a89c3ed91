/** The state that the boxes of all nodes share. */
import { computed, signal } from "@preact/signals";
import type { NodeView } from "../../contract";
import { live, tasksByNode } from "../../live/cluster";
import { groupBy } from "../../live/collections";
import { queryValue } from "../../route/router";
import { formatCpus, formatSize } from "../../text/amounts";
import { hueAt, indexOfName } from "../../ui/hue";
import { isDark } from "../../ui/theme";
import { type Measure, type Occupancy, occupancyOf } from "./tiles";

/** The service, job or framework under the pointer. Its tasks light up on every node. */
export const litOwner = signal<string | undefined>(undefined);

export const measure = computed((): Measure => (queryValue("by") === "cpus" ? "cpus" : "memMiB"));

export function formatMeasure(amount: number, unit: Measure): string {
  return unit === "cpus" ? formatCpus(amount) : formatSize(amount);
}

const serviceIndexes = computed(
  () => new Map(live.services.list.value.map(({ spec }, index) => [spec.name, index])),
);

/** Nobody can tell more colours apart than this. More would only be noise. */
const coloursMax = 16;

/** A lit owner has a stronger shade of its colour. */
export function colourOfOwner(owner: string, isLit = false): string {
  const indexes = serviceIndexes.peek();
  const index = indexes.get(owner) ?? indexOfName(owner);
  const [hue, chroma] = indexes.size > coloursMax ? [255, 0.055] : [hueAt(index), 0.08];
  if (isLit) return `oklch(${isDark.value ? 0.58 : 0.7} 0.15 ${hue})`;
  return `oklch(${(isDark.value ? 0.42 : 0.77) + (index % 3) * 0.05} ${chroma} ${hue})`;
}

const reservationsByNode = computed(() => groupBy(live.reservations.values(), ({ node }) => node));

export function occupancyOfNode({ name, total, used }: NodeView, unit: Measure): Occupancy {
  const contents = {
    total: total?.[unit] ?? 0,
    used: used?.[unit] ?? 0,
    tasks: tasksByNode.value.get(name) ?? [],
    reservations: reservationsByNode.value.get(name) ?? [],
  };
  return occupancyOf(contents, unit);
}
