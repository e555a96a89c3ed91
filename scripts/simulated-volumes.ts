/** As `simulated-seed.ts`, with volumes: first under random faults, then through outages of all nodes. */
import { createHash } from "node:crypto";
import { runVolumeChaos } from "../agent/test/simulation/volume-chaos";
import { runVolumeOutages } from "../agent/test/simulation/volume-outages";
import { workOff } from "./jobs/work-off";
import type { SeedOutcome } from "./simulated-seed";

workOff(async (seed: number): Promise<SeedOutcome> => {
  const [chaos, outages] = [await runVolumeChaos(seed), await runVolumeOutages(seed)];
  return {
    seed,
    transcript: chaos.broken ?? outages.broken,
    simulatedMs: chaos.simulatedMs + outages.simulatedMs,
    faults: chaos.faults + outages.faults,
    hash: createHash("sha256").update(chaos.hash).update(outages.hash).digest("hex"),
  };
});
