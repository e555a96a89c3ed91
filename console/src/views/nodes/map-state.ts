/** What the boxes of all nodes share. */
import { computed, signal } from "@preact/signals";
import type { NodeView } from "../../contract";
import { live, tasksByNode } from "../../live/cluster";
import { groupBy } from "../../live/collections";
import { queryValue } from "../../route/router";
import { formatCpus, formatSize } from "../../text/amounts";
import { hueAt, hueOf } from "../../ui/hue";
import { type Measure, type Occupancy, occupancyOf } from "./tiles";

/** The service, job or framework under the pointer. Its tasks light up on every node. */
export const litOwner = signal<string | undefined>(undefined);

export const measure = computed((): Measure => (queryValue("by") === "cpus" ? "cpus" : "memMiB"));

export function formatMeasure(amount: number, unit: Measure): string {
  return unit === "cpus" ? formatCpus(amount) : formatSize(amount);
}

const serviceHues = computed(
  () => new Map(live.services.list.value.map(({ spec }, index) => [spec.name, hueAt(index)])),
);

export function hueOfOwner(owner: string): number {
  return serviceHues.peek().get(owner) ?? hueOf(owner);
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
