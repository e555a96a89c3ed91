/** The allocator alone. It measures core time, so that other work on the machine does not count. */
import { Allocator, portion } from "../../agent/src/master/allocation/index";
import type { Allocation, Grant } from "../../agent/src/master/allocation/index";
import type { Figure } from "./figure";
import { measureSizes, residentFigure } from "./measure-sizes";
import { coreMs } from "./mesh/core-time";

interface Size {
  readonly nodes: number;
  readonly frameworks: number;
  /** Milliseconds of a core that a full cycle may take. */
  readonly goal?: number;
  /**
   * Mesos' own times, of 1.7.1 and 1.8.0, read from the chart in its blog of 2018-10-08 (one role,
   * no filters); the middle where the chart gives a range.
   */
  readonly mesosMs: number;
}

const sizes: readonly Size[] = [
  { nodes: 1000, frameworks: 100, mesosMs: 100 },
  { nodes: 10_000, frameworks: 1000, goal: 100, mesosMs: 1250 },
  { nodes: 20_000, frameworks: 2000, goal: 400, mesosMs: 4100 },
];
const memoryGoalMiB = 1024;

const shapes = [
  { cpus: 16, memMiB: 64_000, diskMiB: 500_000 },
  { cpus: 48, memMiB: 256_000, diskMiB: 2_000_000 },
  { cpus: 96, memMiB: 384_000, diskMiB: 4_000_000, gpus: 8 },
].map((shape) => portion({ ...shape, ports: [{ begin: 31_000, end: 32_000 }] }));
/** Ten frameworks share a role. */
const groupSize = 10;
/** One in this many grants is declined with a filter. */
const declinedPart = 20;
/** Events between two incremental cycles. */
const eventsPerCycle = 10;
const incrementalCycles = 50;

/**
 * A busy cluster. It has three shapes of machines, one of them with gpus, and a third of each
 * machine is in use. Every tenth machine is partly reserved. Half of the frameworks have a role of
 * their own, the others share roles by ten, on two levels. Every seventh framework is suppressed.
 * Roles have weights, two have guarantees and ten have limits.
 */
function clusterOf({ nodes, frameworks }: Size): Allocator {
  const allocator = new Allocator({ fairShareExcluded: ["gpus"] });
  const roleOf = (f: number): string =>
    f % 2 === 0 ? `team${f}` : `org${f % 7}/group${Math.floor(f / groupSize)}`;
  for (let f = 0; f < frameworks; f++) {
    const terms = { roles: [roleOf(f)], regionAware: false, minimum: undefined };
    allocator.addFramework(`framework${f}`, { ...terms, gpus: f % 5 === 0 });
    if (f % 7 === 3) allocator.suppress(`framework${f}`, roleOf(f));
    if (f % 2 === 0) allocator.setWeight(roleOf(f), 1 + (f % 3));
    if (f % 2 === 0 && f < 20)
      allocator.setQuota(roleOf(f), { guarantee: {}, limit: { cpus: 500 } });
  }
  for (const f of [20, 22])
    allocator.setQuota(roleOf(f), { guarantee: { cpus: 200, memMiB: 800_000 }, limit: {} });
  for (let n = 0; n < nodes; n++) {
    const shape = shapes[n % shapes.length] ?? portion({});
    const role = roleOf(2 * (n % 100));
    const reserved = portion({ cpus: 2, memMiB: 4000, reservations: [{ kind: "static", role }] });
    const resources = n % 10 === 0 ? [shape, reserved] : [shape];
    const traits = { hostname: `host${n}`, attributes: { rack: `r${n % 40}` }, domain: undefined };
    allocator.addNode(`node${n}`, { ...traits, resources });
    const f = (n * 7) % frameworks;
    const holder = { framework: `framework${f}`, role: roleOf(f), node: `node${n}` };
    const used = { cpus: Math.floor(shape.cpus / 3), memMiB: Math.floor(shape.memMiB / 3) };
    allocator.hold(holder, [portion(used)]);
  }
  return allocator;
}

function timed<T>(what: () => T): { readonly ms: number; readonly result: T } {
  const startMs = coreMs();
  const result = what();
  return { ms: coreMs() - startMs, result };
}

function giveBack(allocator: Allocator, grant: Grant, untilMs?: number): void {
  allocator.giveBack(grant, grant.portions, untilMs === undefined ? undefined : { untilMs });
}

function measure(size: Size, rounds: number): Figure[] {
  const fullMs: number[] = [];
  const incrementalMs: number[] = [];
  const allocator = clusterOf(size);
  let nowMs = 0;
  let { grants } = allocator.allocate(nowMs);
  for (let round = 0; round < rounds; round++) {
    // Everything is returned, and a part is not offered again for a while; the cycle then grants
    // all of it again.
    const refusedUntilMs = (nowMs += 10) + 1_000_000;
    grants.forEach((grant, index) =>
      giveBack(allocator, grant, index % declinedPart === 0 ? refusedUntilMs : undefined),
    );
    const full = timed(() => allocator.allocate(nowMs));
    fullMs.push(full.ms);
    grants = full.result.grants;
    grants = incremental(allocator, grants, nowMs, incrementalMs);
  }
  const refusedMs = refusedByMost(allocator, grants, nowMs, size).ms;
  const name = `${size.nodes} nodes, ${size.frameworks} frameworks`;
  const peer = { name: "Mesos 1.7, published", samples: [size.mesosMs] };
  return [
    { name: `${name}: full cycle`, unit: "ms", samples: fullMs, goal: size.goal, peer },
    { name: `${name}: cycle after ten events`, unit: "ms", samples: incrementalMs },
    { name: `${name}: everything refused by most`, unit: "ms", samples: [refusedMs] },
    { ...residentFigure(`${name}: memory`), goal: memoryGoalMiB },
  ];
}

/** A few tasks end at a time, and each cycle looks only at their machines. */
function incremental(
  allocator: Allocator,
  grants: readonly Grant[],
  nowMs: number,
  samples: number[],
): Grant[] {
  const held = [...grants];
  for (let cycle = 0; cycle < incrementalCycles; cycle++) {
    const gone = held.splice(cycle * 3, eventsPerCycle);
    const { ms, result } = timed(() => {
      for (const grant of gone) giveBack(allocator, grant);
      return allocator.allocate(nowMs);
    });
    samples.push(ms);
    held.push(...result.grants);
  }
  return held;
}

/**
 * The worst case for Mesos (MESOS-4694): everything is declined repeatedly, and all those filters
 * are checked.
 */
function refusedByMost(
  allocator: Allocator,
  grants: readonly Grant[],
  nowMs: number,
  { nodes }: Size,
): { readonly ms: number; readonly result: Allocation } {
  let given = grants;
  for (let wave = 0; wave < 10 && given.length > nodes / 10; wave++) {
    for (const grant of given) giveBack(allocator, grant, nowMs + 1_000_000);
    given = allocator.allocate(nowMs).grants;
  }
  for (const grant of given) giveBack(allocator, grant, nowMs + 1_000_000);
  return timed(() => allocator.allocate(nowMs));
}

void measureSizes(sizes, measure);
