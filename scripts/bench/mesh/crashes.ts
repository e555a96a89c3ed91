import type { MembershipOptions } from "../../../agent/src/cluster/membership/membership";
import { MeshField, type Sighting } from "./field";

/** Ten probe intervals, so that crashes happen at any point of one. */
const quiesceMs = 15_000;
const watchMs = 60_000;

/** For one crash: the time until the first member declared it, and until all knew of it. */
export interface Detection {
  readonly firstMs: number;
  /** Infinity: not all knew within a minute. */
  readonly fullMs: number;
}

export interface CrashRun {
  readonly seed: string;
  readonly members: number;
  /** How many members crash at once. */
  readonly crashes: number;
  readonly membership: MembershipOptions;
}

/** Real deaths in a healthy mesh. */
export function runCrashes(run: CrashRun): Detection[] {
  const seen = new Map<string, Map<string, number>>();
  const watch = ({ atMs, observer, member }: Sighting): void => {
    if (member.status === "dead") seen.get(member.record.name)?.set(observer, atMs);
  };
  const field = new MeshField({ ...run, watch });
  field.advance(quiesceMs + field.random.between(0, 2000));
  const victims = new Set<string>();
  while (victims.size < run.crashes) victims.add(field.random.pick(field.names));
  const crashedAtMs = field.nowMs;
  for (const name of victims) {
    seen.set(name, new Map());
    field.crash(name);
  }
  field.advance(watchMs);
  return [...seen.values()].map((at) => {
    const times = [...at.values()].map((atMs) => atMs - crashedAtMs);
    const everybody = times.length === run.members - victims.size;
    return {
      firstMs: times.length === 0 ? Infinity : Math.min(...times),
      fullMs: everybody ? Math.max(...times) : Infinity,
    };
  });
}
