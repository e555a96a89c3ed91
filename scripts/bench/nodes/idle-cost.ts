import { setTimeout as sleep } from "node:timers/promises";
import { processes, type ProcessSeen } from "../../demo/processes";
import { watchdogCommand } from "../../lab/agents";
import { median, type Figure } from "../figure";
import { exactProcessorMs, proportionalMb } from "../process-cost";
import type { ManyNodes } from "./many-nodes";

/** V8 and Go give the memory of a start back within this time. */
const restMs = 45_000;
const sampleMs = 30_000;

const parts = [
  { name: "agent", command: /covey\.js agent / },
  { name: "Consul", command: /consul\S* agent / },
  { name: "name server", command: /covey\.js names / },
  { name: "rule lister", command: / list-rules \/proc/ },
  { name: "watchdog", command: watchdogCommand },
  { name: "supervisor", command: /supervise\.sh/ },
] as const;

interface Cost extends ProcessSeen {
  readonly percent: number;
  readonly mb: number;
}

/**
 * The cost of all processes that Covey keeps on a node. Each node is one sample, so the median is
 * that of a node that does not vote, and the greatest value is the master's.
 */
export async function measureIdle({ deployed, folder, signal }: ManyNodes): Promise<Figure[]> {
  await sleep(restMs, undefined, { signal });
  const seen = processes().filter(
    ({ directory, command }) =>
      directory.startsWith(`${folder}/`) && parts.some((part) => part.command.test(command)),
  );
  const [beganMs, before] = [performance.now(), seen.map(({ pid }) => exactProcessorMs(pid))];
  await sleep(sampleMs, undefined, { signal });
  const usedMs = seen.map(({ pid }, index) => exactProcessorMs(pid) - (before[index] ?? 0));
  const tookMs = performance.now() - beganMs;
  const costs = seen.map((one, index): Cost => ({
    ...one,
    percent: ((usedMs[index] ?? 0) / tookMs) * 100,
    mb: proportionalMb(one.pid),
  }));
  const byNode = (key: "percent" | "mb", command = /./): number[] =>
    deployed.nodes.map(({ dataDir }) =>
      costs
        .filter((one) => `${one.directory}/`.startsWith(`${dataDir}/`) && command.test(one.command))
        .reduce((sum, one) => sum + one[key], 0),
    );
  const figures = (key: "percent" | "mb", name: string, unit: string, goal: number): Figure[] => [
    { name: `an idle node: ${name}`, unit, samples: byNode(key), goal },
    ...parts
      .map((part) => ({
        name: `${name} of its ${part.name}`,
        unit,
        samples: byNode(key, part.command),
      }))
      .filter(({ samples }) => median(samples) > 0),
  ];
  return [
    ...figures("percent", "processor", "% of a core", 1.2),
    ...figures("mb", "memory", "MB", 65),
  ];
}
