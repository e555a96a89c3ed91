/**
 * Turns figures into samples: defines the metrics and their names. It counts nothing, and depends
 * on no library.
 */
import type { AgentFigures, MasterFigures } from "../../ports/control/figures";
import type { MetricDefinition, Sample } from "../../ports/metrics";
import { agentMetrics } from "./agent-metrics";
import { masterMetrics } from "./master-metrics";
import { samplesOf } from "./measure";

export { mesosSnapshot } from "./mesos-names";
export { serviceMetrics, serviceSamples } from "./service-metrics";

export const metricDefinitions: readonly MetricDefinition[] = [...agentMetrics, ...masterMetrics];

export function agentSamples(figures: AgentFigures): Sample[] {
  return samplesOf(agentMetrics, figures);
}

export function masterSamples(figures: MasterFigures): Sample[] {
  return samplesOf(masterMetrics, figures);
}
