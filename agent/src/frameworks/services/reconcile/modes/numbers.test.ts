import * as fc from "fast-check";
import { taskSpec } from "../../../../../test/samples/specs";
import { isDying, isLostSight, isReady } from "../../../kit/known-task";
import type { Instance } from "../../state/instance";
import { launched } from "../../state/instance";
import type { NumbersInput } from "./numbers";
import { numbersOf, plannedKills, spareInstances } from "./numbers";
import { InstanceCounts } from "../../state/instance-counts";
import { someOf } from "../../../../../test/share";

const nodes = ["n1", "n2", "n3"] as const;
const states = ["TASK_STAGING", "TASK_RUNNING", "TASK_KILLING", "TASK_UNREACHABLE"] as const;

/** The events that a service can go through. */
type Step =
  | {
      readonly kind: "put";
      readonly id: number;
      readonly node: string;
      readonly state: Instance["state"];
      readonly killAskedMs: number | undefined;
      readonly cameBack: boolean;
    }
  | { readonly kind: "remove"; readonly id: number }
  | { readonly kind: "version"; readonly version: string }
  | { readonly kind: "drain" | "undrain"; readonly node: string }
  | { readonly kind: "pass"; readonly ms: number };

const node = fc.constantFrom(...nodes);
const step: fc.Arbitrary<Step> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({
      kind: fc.constant("put" as const),
      id: fc.nat(8),
      node,
      state: fc.constantFrom(...states),
      killAskedMs: fc.option(fc.constantFrom(0, 10_000, 40_000), { nil: undefined }),
      cameBack: fc.boolean(),
    }),
  },
  fc.nat(8).map((id): Step => ({ kind: "remove", id })),
  fc.constantFrom("a", "b").map((version): Step => ({ kind: "version", version })),
  fc
    .constantFrom<"drain" | "undrain">("drain", "undrain")
    .chain((kind) => node.map((name): Step => ({ kind, node: name }))),
  fc.constantFrom(1000, 30_000).map((ms): Step => ({ kind: "pass", ms })),
);

class Run {
  nowMs = 0;
  version = "a";
  readonly draining = new Set<string>();
  readonly counts = new InstanceCounts("a", {
    draining: this.draining,
    reprieved: new Set(),
  });

  take(step: Step): void {
    this.change(step);
    // The scheduler does this before each plan.
    for (const one of this.counts.overdue(this.nowMs))
      this.counts.alter(one, () => (one.killHangs = true));
  }

  private change(step: Step): void {
    switch (step.kind) {
      case "put": {
        const { id, killAskedMs, cameBack, state } = step;
        // An instance keeps the version that it was launched with.
        const labels = { "covey.version": id % 2 === 0 ? "a" : "b" };
        const fresh = launched(taskSpec(`web.${id}`, { labels }), step.node, id * 100);
        const next = { node: step.node, state, killAskedMs, cameBack, killHangs: false };
        const known = this.counts.instances.get(fresh.taskId);
        if (known) this.counts.alter(known, (one) => Object.assign(one, next));
        else this.counts.add(Object.assign(fresh, next));
        return;
      }
      case "remove": {
        const known = this.counts.instances.get(`web.${step.id}`);
        if (known) this.counts.remove(known);
        return;
      }
      case "version":
        this.version = step.version;
        this.counts.setVersion(step.version);
        return;
      case "pass":
        this.nowMs += step.ms;
        return;
      default: {
        const recount = this.counts.recounting();
        if (step.kind === "drain") this.draining.add(step.node);
        else this.draining.delete(step.node);
        recount();
      }
    }
  }

  input(instances: number): NumbersInput {
    const { counts, version, draining, nowMs } = this;
    // The pause for new instances has tests of its own, and the naive plan leaves it out.
    const spec = { name: "web", instances, update: { pauseMs: 0 } };
    return { spec, version, counts, draining, nowMs, missing: 0 };
  }
}

describe("the plan of a service", () => {
  it("is, by counts that are kept, what counting everything anew says", async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), fc.nat(6), (steps, wanted) => {
        const run = new Run();
        for (const one of steps) {
          run.take(one);
          const input = run.input(wanted);
          const plan = numbersOf(input);
          const naive = naivePlan(input);
          expect(plan.launch).toBe(naive.launch);
          expect(plannedKills(input, plan).map((kill) => kill.instance.taskId)).toEqual(naive.kill);
          expect(spareInstances(input, plan).map((one) => one.taskId)).toEqual(naive.spare);
          const { counts } = run;
          for (const name of nodes)
            expect(counts.nodes.on(name)).toBe(
              seenOf(counts).filter((one) => one.node === name).length,
            );
          expect(counts.nextAgainMs()).toBeLessThanOrEqual(Math.min(Infinity, ...againOf(counts)));
        }
      }),
      { numRuns: someOf(500) },
    );
  });

  it.each([
    [10, 3],
    [6, 2],
    [4, 0],
  ])("launches beside four that stop, if it scales to %i: %i of 3", (max, launch) => {
    const run = new Run();
    const stopping = {
      node: "n1",
      state: "TASK_KILLING",
      killAskedMs: 0,
      cameBack: false,
    } as const;
    for (const id of [0, 2, 4, 6]) run.take({ kind: "put", id, ...stopping });
    const input = run.input(0);
    const spec = { ...input.spec, scale: { min: 0, max, downAfterMs: 0 } };
    expect(numbersOf({ ...input, spec, wish: 3 }).launch).toBe(launch);
  });
});

function seenOf(counts: InstanceCounts): Instance[] {
  return [...counts.instances.values()].filter((one) => !isLostSight(one));
}

/** A kill is repeated after the grace period of one second and another 30 s. */
function againOf(counts: InstanceCounts): number[] {
  return seenOf(counts).flatMap(({ killAskedMs }) =>
    killAskedMs === undefined ? [] : killAskedMs + 31_000,
  );
}

/** The documented rules, without any optimisation. */
function naivePlan({ spec, version, counts, draining, nowMs }: NumbersInput): {
  launch: number;
  kill: string[];
  spare: string[];
} {
  const wanted = spec.instances;
  const seen = seenOf(counts);
  const dying = seen.filter(isDying);
  const alive = seen.filter((one) => !isDying(one));
  const moves = (one: Instance) => draining.has(one.node);
  const good = alive.filter((one) => one.version === version && !moves(one));
  const stale = alive.filter((one) => !good.includes(one));
  const ready = good.filter(isReady);
  const isHung = ({ killAskedMs = Infinity }: Instance) => killAskedMs + 31_000 <= nowMs;
  // A dying stale instance has been replaced already, or makes room.
  const ending = dying.filter((one) => !isHung(one));
  const goodEnding = ending.filter((one) => one.version === version && !moves(one));
  const awaited = Math.max(goodEnding.length, ending.length - wanted);
  const quarter = Math.ceil(wanted / 4);
  const surge = stale.length > 0 ? Math.max(1, quarter, stale.filter(moves).length) : 0;
  const room = wanted + surge - alive.length - awaited;
  const launch = Math.max(0, Math.min(wanted - good.length, room));
  const firstToGo = (a: Instance, b: Instance) =>
    Number(isReady(a)) - Number(isReady(b)) ||
    Number(b.cameBack) - Number(a.cameBack) ||
    b.knownSinceMs - a.knownSinceMs ||
    (a.taskId < b.taskId ? -1 : 1);
  const staleOrder = [...stale].sort(
    (a, b) => Number(moves(b)) - Number(moves(a)) || firstToGo(a, b),
  );
  const killed = [
    ...staleOrder.slice(0, Math.max(0, ready.length + stale.length - wanted)),
    ...[...good].sort(firstToGo).slice(0, Math.max(0, good.length - wanted)),
  ];
  const mayMakeRoom =
    launch > 0 &&
    ending.every(
      ({ killAskedMs, knownSinceMs }) => nowMs - (killAskedMs ?? knownSinceMs) >= 60_000,
    ) &&
    ready.length === good.length &&
    good.length + stale.length >= wanted;
  const spare = mayMakeRoom ? staleOrder.filter((one) => !moves(one)) : [];
  const idOf = (one: Instance) => one.taskId;
  return { launch, kill: killed.map(idOf), spare: spare.map(idOf) };
}
