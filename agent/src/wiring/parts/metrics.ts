import { createMetrics } from "../../adapters/metrics/metrics";
import {
  agentSamples,
  masterSamples,
  metricDefinitions,
  serviceMetrics,
  serviceSamples,
} from "../../api/metrics/index";
import { builtInFrameworks as frameworks } from "../../frameworks/built-in";
import { problemMetric, problemSamples } from "../../master/problems/metrics";
import type { Control } from "../../ports/control";
import type { Log } from "../../ports/log";
import type { Metrics } from "../../ports/metrics";
import type { NodePart, PartContext } from "../part";
import type { HistoryPart } from "./history";

export function metricsPart({ node, log }: PartContext, history: HistoryPart): NodePart {
  return { api: { metrics: metricsOf(() => node().control(), history, log) } };
}

function metricsOf(control: () => Control, history: HistoryPart, log: Log): Metrics {
  return createMetrics({
    definitions: [
      ...metricDefinitions,
      ...serviceMetrics,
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
    measure: async () => serviceSamples(await history.totals()),
    log,
  });
}
