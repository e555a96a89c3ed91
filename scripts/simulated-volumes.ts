/** As `simulated-seed.ts`, with volumes. */
import { runVolumeChaos } from "../agent/test/simulation/volume-chaos";
import { workOff } from "./jobs/work-off";
import type { SeedOutcome } from "./simulated-seed";

workOff(async (seed: number): Promise<SeedOutcome> => {
  const { broken: transcript, ...outcome } = await runVolumeChaos(seed);
  return { seed, transcript, ...outcome };
});
