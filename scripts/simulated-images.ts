/** As `simulated-seed.ts`, with images. */
import { runImageChaos } from "../agent/test/simulation/image-chaos";
import { workOff } from "./jobs/work-off";
import type { SeedOutcome } from "./simulated-seed";

workOff(async (seed: number): Promise<SeedOutcome> => {
  const { broken: transcript, ...outcome } = await runImageChaos(seed);
  return { seed, transcript, ...outcome };
});
