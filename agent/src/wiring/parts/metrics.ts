import { createMetrics } from "../../adapters/metrics/metrics";
import { agentSamples, masterSamples, metricDefinitions } from "../../api/metrics/index";
import { builtInFrameworks as frameworks } from "../../frameworks/built-in";
import { problemMetric, problemSamples } from "../../master/problems/metrics";
import type { Control } from "../../ports/control";
import type { Log } from "../../ports/log";
import type { Metrics } from "../../ports/metrics";
import type { NodePart, PartContext } from "../part";

export function metricsPart({ node, log }: PartContext): NodePart {
  return { api: { metrics: metricsOf(() => node().control(), log) } };
}

function metricsOf(control: () => Control, log: Log): Metrics {
  return createMetrics({
    definitions: [
      ...metricDefinitions,
      problemMetric,
      ...frameworks.flatMap(({ metrics }) => metrics?.definitions ?? []),
    ],
    sources: [
      () => agentSamples(control().agent.figures()),
      () => {
        const { master } = control();
        return master ? masterSamples(master.masterFigures()) : [];
      },
      () => problemSamples(control(), frameworks),
      ...frameworks.map((one) => () => {
        const { master } = control();
        return (master && one.metrics?.samples(master.commandsOf(one))) ?? [];
      }),
    ],
    log,
  });
}
