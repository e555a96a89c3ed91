import * as fc from "fast-check";
import { resources, serviceSpec, taskSpec } from "../../../test/samples/specs";
import { subtractResources } from "../../model/sharing/resources";
import type { Constraint } from "../../model/service";
import type { KnownTask } from "./known-task";
import { launchedTask } from "./known-task";
import type { Room } from "./placement";
import { noFacts } from "./node-facts";
import { evenRank } from "../../model/sharing/rank";
import { Placing, unranked } from "./placement";
import { someOf } from "../../../test/share";

const spec = serviceSpec("web", { cpus: 1, memMiB: 100 });
const taken = resources({ cpus: 1, memMiB: 100, ports: [] });

interface Drawn {
  readonly rooms: readonly { cpus: number; memMiB: number; rack: string }[];
  /** The service's tasks: the node of each, and whether that node is lost. */
  readonly own: readonly { node: number; lost: boolean }[];
  readonly ended: readonly number[];
  readonly constraints: readonly Constraint[];
}

const constraint = fc.record({
  attribute: fc.constantFrom("node", "rack"),
  operator: fc.constantFrom("UNIQUE", "CLUSTER", "GROUP_BY", "MAX_PER"),
});
const drawn: fc.Arbitrary<Drawn> = fc.record({
  rooms: fc.array(
    fc.record({
      cpus: fc.integer({ min: 0, max: 4 }),
      memMiB: fc.integer({ min: 0, max: 500 }),
      rack: fc.constantFrom("r1", "r2", "r3"),
    }),
    { maxLength: 6 },
  ),
  own: fc.array(fc.record({ node: fc.nat(6), lost: fc.boolean() }), { maxLength: 6 }),
  ended: fc.array(fc.nat(2), { minLength: 6, maxLength: 6 }),
  constraints: fc.array(
    constraint.map((one): Constraint => ({
      ...one,
      value: one.operator === "MAX_PER" ? "2" : undefined,
    })),
    { maxLength: 2 },
  ),
});

function roomsOf(from: Drawn): Room[] {
  return from.rooms.map(({ cpus, memMiB, rack }, index) => ({
    node: `n${index}`,
    attributes: { rack },
    free: resources({ cpus, memMiB }),
    nextPort: 0,
    ...unranked,
  }));
}

function tasksOf({ own, rooms }: Drawn): KnownTask[] {
  return own.map(({ node, lost }, id) => {
    const labels = { "covey.service": "web", "covey.at.rack": rooms[node]?.rack ?? "r9" };
    const state = lost ? "TASK_UNREACHABLE" : "TASK_RUNNING";
    return { ...launchedTask(taskSpec(`web.${id}`, { labels }), `n${node}`, 0), state };
  });
}

describe("placement", () => {
  it("is, one after the other, where the naive version puts them, and names every node that was turned down", async () => {
    await fc.assert(
      fc.property(drawn, (from) => {
        const naive = new Naive(from);
        const rooms = roomsOf(from);
        const placing = new Placing({
          facts: noFacts,
          need: { ...spec, constraints: from.constraints },
          rooms,
          tasks: tasksOf(from),
          rankOf: (node) => ({ ...evenRank, load: new Naive(from).held(node) }),
        });
        for (let turn = 0; turn < 30; turn++) {
          const found = placing.next();
          const best = naive.best();
          if (found.kind === "refused") {
            expect(best).toBeUndefined();
            expect(found.refusals.map((one) => one.node)).toEqual(rooms.map((one) => one.node));
            return;
          }
          expect(found.room.node).toBe(best?.node);
          placing.fill(taken);
          naive.put(found.room.node);
        }
      }),
      { numRuns: someOf(1000) },
    );
  });
});

/** The naive version compares every node with every other one by the documented rules. */
class Naive {
  private readonly rooms: Room[];
  private readonly seen: { node: string; rack: string }[];

  constructor(private readonly from: Drawn) {
    this.rooms = roomsOf(from);
    this.seen = tasksOf(from)
      .filter((one) => one.state !== "TASK_UNREACHABLE")
      .map(({ node, spec: { labels } }) => ({ node, rack: labels["covey.at.rack"] ?? "" }));
  }

  held(node: string): number {
    const ended = this.from.ended[Number(node.slice(1))] ?? 0;
    return this.seen.filter((one) => one.node === node).length + ended;
  }

  best(): Room | undefined {
    const fits = this.rooms.filter(
      (room) =>
        room.free.cpus >= 1 &&
        room.free.memMiB >= 100 &&
        this.from.constraints.every((one) => this.meets(room, one)),
    );
    return fits.find((one) => fits.every((other) => other === one || this.beats(one, other)));
  }

  put(node: string): void {
    const room = this.rooms.find((one) => one.node === node);
    if (!room) return;
    room.free = subtractResources(room.free, taken);
    this.seen.push({ node, rack: room.attributes["rack"] ?? "" });
  }

  private meets(room: Room, { attribute, operator }: Constraint): boolean {
    const key = attribute === "node" ? "node" : "rack";
    const valueOf = (one: Room) => (key === "node" ? one.node : (one.attributes["rack"] ?? ""));
    const value = valueOf(room);
    const count = (of: string) => this.seen.filter((one) => one[key] === of).length;
    if (operator === "UNIQUE") return count(value) === 0;
    if (operator === "MAX_PER") return count(value) < 2;
    if (operator === "CLUSTER") return (this.seen[0]?.[key] ?? value) === value;
    const groups = [...this.rooms.map(valueOf), ...this.seen.map((one) => one[key])];
    return groups.every((group) => count(value) <= count(group));
  }

  private beats(a: Room, b: Room): boolean {
    const held = this.held(a.node) - this.held(b.node);
    if (held !== 0) return held < 0;
    const placesIn = ({ free }: Room): number => Math.min(free.cpus / 1, free.memMiB / 100);
    if (placesIn(a) !== placesIn(b)) return placesIn(a) < placesIn(b);
    return a.free.memMiB === b.free.memMiB ? a.node < b.node : a.free.memMiB < b.free.memMiB;
  }
}

describe("small services", () => {
  it("fill up the fullest node, so that others stay whole for a large instance", () => {
    const rooms = ["n1", "n2", "n3"].map((node, index): Room => ({
      node,
      attributes: {},
      free: resources({ cpus: index === 1 ? 3 : 4, memMiB: 4000 }),
      nextPort: 0,
      ...unranked,
    }));
    const placeOne = (cpus: number): string => {
      const placing = new Placing({
        facts: noFacts,
        need: { ...spec, cpus },
        rooms,
        tasks: [],
      });
      const next = placing.next();
      if (next.kind === "refused") return "nowhere";
      placing.fill({ ...taken, cpus });
      return next.room.node;
    };
    expect([1, 1, 1, 1, 4, 4].map(placeOne)).toEqual(["n2", "n2", "n2", "n1", "n3", "nowhere"]);
  });
});

describe("gpus", () => {
  const roomOf = (node: string, gpus: number): Room => ({
    node,
    attributes: {},
    free: resources({ cpus: 8, memMiB: 8000, gpus }),
    nextPort: 0,
    ...unranked,
  });
  const placesOf = (gpus: number, count: number): readonly string[] => {
    const rooms = [roomOf("a-gpu", 1), roomOf("b", 0), roomOf("c", 0)];
    const placing = new Placing({
      facts: noFacts,
      need: { ...spec, gpus },
      rooms,
      tasks: [],
    });
    return Array.from({ length: count }, () => {
      const next = placing.next();
      if (next.kind === "refused") return next.refusals.map(({ message }) => message).join("; ");
      placing.fill({ ...taken, gpus });
      return next.room.node;
    });
  };

  it("are left alone by what needs none, as long as an instance on each other node does", () => {
    expect(placesOf(0, 4)).toEqual(["b", "c", "a-gpu", "b"]);
  });

  it("are given whole, and who finds none free is told so", () => {
    expect(placesOf(1, 2)).toEqual([
      "a-gpu",
      "needs 1 gpus, 0 free; needs 1 gpus, 0 free; needs 1 gpus, 0 free",
    ]);
  });
});
