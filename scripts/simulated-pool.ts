/** As `simulated-seed.ts`, with a pool of services that scale and yield. */
import { runPoolChaos } from "../agent/test/simulation/pool-chaos";
import { workOff } from "./jobs/work-off";
import type { SeedOutcome } from "./simulated-seed";

workOff(async (seed: number): Promise<SeedOutcome> => {
  const { broken: transcript, ...outcome } = await runPoolChaos(seed);
  return { seed, transcript, ...outcome };
});
