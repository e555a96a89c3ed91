import type { ScaleView, ServiceView } from "../../../contract/index";
import type { FrameworkMetrics } from "../../../ports/framework";

const metrics: readonly {
  readonly name: string;
  readonly help: string;
  readonly kind?: "counter";
  readonly read: (scale: ScaleView) => number | undefined;
}[] = [
  {
    name: "covey_service_load",
    help: "The load that a service with scale follows.",
    read: ({ load }) => load,
  },
  {
    name: "covey_service_wish",
    help: "The number of instances that it wants.",
    read: ({ wish }) => wish,
  },
  {
    name: "covey_service_taken_back_total",
    help: "Its instances that were preempted.",
    kind: "counter",
    read: ({ takenBack }) => takenBack,
  },
];

const reasonMetric = "covey_service_wish_reason";

export const scaleMetrics: FrameworkMetrics<{ scaledServices(): readonly ServiceView[] }> = {
  definitions: [
    ...metrics.map(({ name, help, kind = "gauge" as const }) => ({
      name,
      help,
      kind,
      labels: ["service"],
    })),
    {
      name: reasonMetric,
      help: "1 for the cause of that number: load, min, max, earlier-load, silent or idle-room.",
      kind: "gauge",
      labels: ["service", "cause"],
    },
  ],
  samples: function* (commands) {
    const scaled = commands
      .scaledServices()
      .flatMap(({ spec, scale }) => (scale ? [[spec.name, scale] as const] : []));
    for (const { name, read } of metrics)
      for (const [service, scale] of scaled) {
        const value = read(scale);
        if (value !== undefined) yield { name, labels: { service }, value };
      }
    for (const [service, { cause }] of scaled)
      yield { name: reasonMetric, labels: { service, cause }, value: 1 };
  },
};
