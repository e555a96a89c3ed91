import type { MembershipOptions } from "../../../agent/src/cluster/membership/membership";
import { MeshField, type Sighting } from "./field";

const members = 128;
/** The shortest warm-up: a few members meet only in a later exchange of state. */
const quiesceMs = 15_000;
const quiesceMostMs = 120_000;
/**
 * The length of the interval experiment, and how long its last suspicions are watched afterwards.
 */
const runMs = 120_000;
const drainMs = 5000;
/**
 * The time to read a datagram. Consul 1.8 read 250 waiting ones, with ten rumours each, within 13
 * ms after it was stopped and continued. So a member that wakes for 1 ms reads 20 of the waiting
 * datagrams, and the rest when it wakes again.
 */
const readMs = 0.05;

/**
 * The numbers of anomalous members are the paper's (figure 2). It does not say how long they are
 * anomalous, nor how long they work in between: powers of two and of four are used here. During
 * silences of 2 and 4 s local health prevents accusations, as it stretches the probe interval to 9
 * s. During longer ones a member accuses the member that it probed.
 */
const concurrent = [1, 4, 8, 12, 16, 20, 24, 28, 32];
const anomalousMs = [2048, 4096, 8192, 16_384, 32_768];
const normalMs = [1, 4, 16, 64, 256, 1024, 4096];

/** Some of 128 members hold their messages for `anomalousMs`, then work for `normalMs`, in turn. */
export interface Cell {
  readonly concurrent: number;
  readonly anomalousMs: number;
  readonly normalMs: number;
}

/** A third of all combinations, in which each pair of two values occurs about equally often. */
export const grid: readonly Cell[] = concurrent.flatMap((count, x) =>
  anomalousMs.flatMap((anomalous, y) =>
    normalMs.flatMap((normal, z) =>
      (x + y + z) % 3 === 0
        ? [{ concurrent: count, anomalousMs: anomalous, normalMs: normal }]
        : [],
    ),
  ),
);

export interface Tally {
  /**
   * Healthy members that an observer's own timer declared dead, which memberlist logs as "suspect
   * timeout reached".
   */
  falseDeaths: number;
  /** Those of them whose observer was healthy too. */
  atHealthy: number;
  messages: number;
  bytes: number;
}

/** One run of the interval experiment (Lifeguard, section 5). */
export function runAnomalies(membership: MembershipOptions, cell: Cell, round: number): Tally {
  const tally = { falseDeaths: 0, atHealthy: 0, messages: 0, bytes: 0 };
  const anomalous = new Set<string>();
  const seed = `anomalies ${cell.concurrent} ${cell.anomalousMs} ${cell.normalMs} ${round}`;
  const watch = (sighting: Sighting): void => count(tally, anomalous, sighting);
  const field = new MeshField({ seed, members, membership, watch, readMs });
  field.advance(quiesceMs);
  while (!field.complete()) {
    if (field.nowMs > quiesceMostMs)
      throw new Error(`${seed}: the mesh is not complete before the anomalies`);
    field.advance(1000);
  }
  while (anomalous.size < cell.concurrent) anomalous.add(field.random.pick(field.names));
  const before = { messages: field.meter.messages, bytes: field.meter.bytes };
  alternate(field, anomalous, cell);
  tally.messages = field.meter.messages - before.messages;
  tally.bytes = field.meter.bytes - before.bytes;
  return tally;
}

function alternate(field: MeshField, anomalous: ReadonlySet<string>, cell: Cell): void {
  const endMs = field.nowMs + runMs;
  const upTo = (ms: number): void => field.advance(Math.min(ms, endMs - field.nowMs));
  while (field.nowMs < endMs) {
    for (const name of anomalous) field.hold(name);
    upTo(cell.anomalousMs);
    for (const name of anomalous) field.release(name);
    upTo(cell.normalMs);
  }
  field.advance(drainMs);
}

function count(tally: Tally, anomalous: ReadonlySet<string>, sighting: Sighting): void {
  const { observer, member, by } = sighting;
  if (member.status !== "dead" || anomalous.has(member.record.name) || by !== observer) return;
  tally.falseDeaths += 1;
  if (!anomalous.has(observer)) tally.atHealthy += 1;
}
