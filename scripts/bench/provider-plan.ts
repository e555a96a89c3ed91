import type { Figure } from "./figure";
import { PlanRun, type PlanCost, type PlannedKind } from "./plan-run";
import { coveyService, objectData, terraformData } from "./provider-plan-kinds";
import { ratios } from "./provider-start";
import { withScratch } from "./scratch";

const size = 1000;

/**
 * Plans that create 1000 resources. `covey_service` takes turns with Terraform's own
 * `terraform_data`, once with a text and once with a service's values.
 */
export function runProviderPlanBench(rounds: number): Promise<Figure[]> {
  return withScratch(async (interrupted) => {
    const kinds = [terraformData, objectData, coveyService];
    const series = kinds.map((kind) => ({ kind, run: new PlanRun(kind), costs: [] as PlanCost[] }));
    try {
      for (const { run } of series) await run.prepare(size);
      for (let round = 0; round < rounds; round++)
        for (const { run, costs } of series) {
          interrupted.throwIfAborted();
          costs.push(await run.plan());
        }
    } finally {
      for (const { run } of series) run.remove();
    }
    return figuresOf(new Map(series.map(({ kind, costs }) => [kind, costs])));
  });
}

function figuresOf(costs: ReadonlyMap<PlannedKind, readonly PlanCost[]>): Figure[] {
  const of = (key: keyof PlanCost, kind = coveyService): number[] =>
    (costs.get(kind) ?? []).map((cost) => cost[key]);
  const plan = `plan of ${size} ${coveyService.name}`;
  const peer = { name: terraformData.name, samples: of("wallMs", terraformData) };
  return [
    { name: plan, unit: "ms", samples: of("wallMs"), peer },
    {
      name: `${plan}, times ${peer.name}`,
      unit: "x",
      samples: ratios(of("wallMs"), peer.samples),
      goal: 2,
    },
    { name: "provider CPU", unit: "ms", samples: of("providerCpuMs"), goal: 1000 },
    { name: "provider RSS", unit: "MB", samples: of("providerRssMb"), goal: 150 },
    { name: "provider processes", unit: "", samples: of("providerProcesses") },
    ...[...costs.keys()].map((kind) => ({
      name: `Terraform's own CPU, ${kind.name}`,
      unit: "ms",
      samples: of("terraformCpuMs", kind),
    })),
  ];
}
