import type { ElectionTiming } from "../../src/cluster/election/options";
import { quietNetwork } from "../fakes/simulated-network";
import { ElectionWorld } from "./election-world";

export interface FailoverSetting {
  readonly voters: number;
  /** Probability that a packet is lost. */
  readonly loss: number;
  readonly timing?: ElectionTiming;
}

/** Even with 20 % packet loss a change of master takes only seconds. */
const limitMs = 120_000;

/**
 * Kills the acting master again and again, at random moments between heartbeats. Returns for each
 * kill the simulated time until another master may act.
 * @throws Violation if two masters act at once, Error if there is none for two minutes.
 */
export function failovers(seed: number, setting: FailoverSetting, count: number): number[] {
  const { voters, loss, timing } = setting;
  const faults = { ...quietNetwork, loss };
  const world = new ElectionWorld({ seed, voters, faults, ...(timing && { timing }) });
  const { heartbeatMs, timeoutMinMs } = world.timing;
  return Array.from({ length: count }, () => {
    world.advanceUntil(() => world.master() !== undefined, limitMs);
    // Longer than a voter refuses to vote after its start.
    world.advance(timeoutMinMs + 2 * heartbeatMs);
    world.advanceUntil(() => world.master() !== undefined, limitMs);
    world.advance(world.random.between(0, heartbeatMs));
    const master = world.master() ?? world.random.pick(world.names);
    return failoverOf(world, master);
  });
}

function failoverOf(world: ElectionWorld, master: string): number {
  const killedAtMs = world.clock.nowMs();
  world.kill(master);
  world.advanceUntil(() => world.tookOfficeAtMs > killedAtMs, limitMs);
  const tookMs = world.tookOfficeAtMs - killedAtMs;
  world.advance(world.random.between(0, 2000));
  world.start(master);
  return tookMs;
}
