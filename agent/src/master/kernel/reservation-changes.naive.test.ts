/**
 * Checks reservations over failovers and store outages against a naive version that only adds and
 * subtracts.
 */
import * as fc from "fast-check";
import { desired, frameworkInfo, admittedNode } from "../../../test/benches/kernel-bench";
import { nodeInfo, resources } from "../../../test/samples/specs";
import type { Offer } from "../../model/sharing/offer";
import type { Portion } from "../../model/sharing/portion";
import { portion, reservedRole } from "../../model/sharing/portion";
import type { NodeReserved, ReservationChange } from "../../model/sharing/reservations";
import type { KernelEffect, KernelEvent } from "./events";
import { Kernel } from "./kernel";
import { someOf } from "../../../test/share";

const nodes = ["n1", "n2"];
const roles = ["a", "b"];
const diskMiB = 100;

type Kind = "reserve" | "unreserve" | "create" | "destroy";

interface Act {
  readonly kind: Kind;
  readonly role: string;
  readonly node: string;
  readonly size: number;
  readonly id: string;
  /** `unsure`: the value was written but the master hears that it was not. */
  readonly store: "written" | "refused" | "unsure";
}

/** `restored`: an operator restores the store from a backup. */
const act: fc.Arbitrary<Act | "failover" | "restored"> = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      kind: fc.constantFrom<Kind[]>("reserve", "unreserve", "create", "destroy"),
      role: fc.constantFrom(...roles),
      node: fc.constantFrom(...nodes),
      size: fc.constantFrom(10, 20, 60),
      id: fc.constantFrom("x", "y"),
      store: fc.constantFrom<Act["store"][]>("written", "written", "written", "refused", "unsure"),
    }),
  },
  { weight: 1, arbitrary: fc.constantFrom("failover" as const, "restored" as const) },
);

/** `reserved`: disk by node and role. `volumes`: size by node, role and id. */
class Naive {
  readonly reserved = new Map<string, number>();
  readonly volumes = new Map<string, number>();

  done({ kind, role, node, size, id }: Act): void {
    const place = `${node} ${role}`;
    const free = this.reserved.get(place) ?? 0;
    if (kind === "reserve") this.reserved.set(place, free + size);
    if (kind === "unreserve") this.reserved.set(place, free - size);
    if (kind === "create") {
      this.reserved.set(place, free - size);
      this.volumes.set(`${place} ${id}`, size);
    }
    if (kind === "destroy") {
      this.reserved.set(place, free + size);
      this.volumes.delete(`${place} ${id}`);
    }
  }

  lines(): string[] {
    const reserved = [...this.reserved].filter(([, size]) => size > 0);
    return [...reserved, ...this.volumes].map(([what, size]) => `${what} ${size}`).sort();
  }
}

class World {
  readonly discarded = new Set<string>();
  private readonly store = new Map<string, NodeReserved>();
  private readonly backup: [string, NodeReserved][] = [];
  /** The copies on the nodes' own disks. */
  private readonly kept = new Map<string, NodeReserved>();
  readonly naive = new Naive();
  private kernel = new Kernel();
  private term = 0;
  private answers: Act["store"] = "written";
  private outcome = "";

  constructor() {
    this.failOver();
  }

  failOver(): void {
    this.kernel = new Kernel();
    const members = { n1: "alive", n2: "alive" } as const;
    this.feed({ kind: "started", term: ++this.term, nodes: [], gone: [], members, frameworks: [] });
    this.readStore();
    for (const name of nodes)
      this.feed({
        kind: "attached",
        node: nodeInfo(name, { resources: resources({ diskMiB }) }),
        tasks: [],
        reserved: this.kept.get(name),
      });
    for (const role of roles) {
      const framework = { id: role, info: frameworkInfo({ roles: [role] }) };
      this.feed({ kind: "subscribe", framework, suppressedRoles: [] });
    }
  }

  /** Restores the state that the store had half its writes ago. */
  restore(): void {
    this.store.clear();
    for (const [node, reserved] of this.backup.slice(0, this.backup.length / 2))
      this.store.set(node, reserved);
    this.readStore();
    this.readUnsure();
  }

  /** Acts on everything of the node that the role is offered. */
  act(asked: Act): void {
    const { kind, role, node, store } = asked;
    this.gather(role, node);
    const offers = this.offersOf(role, node);
    this.answers = store;
    this.outcome = "";
    const change: ReservationChange = { kind, portions: [portionOf(asked)] };
    const offerIds = offers.map(({ id }) => id);
    const operations = [{ kind: "reserved", id: "o", change }] as const;
    if (offerIds.length > 0)
      this.feed({
        kind: "call",
        framework: role,
        call: { kind: "accept", offerIds, operations, refuseMs: 100 },
      });
    if (this.outcome === "finished" || (this.outcome === "failed" && store === "unsure"))
      this.naive.done(asked);
    this.readUnsure();
  }

  /** After a write that may have succeeded, the master reads the store before it writes again. */
  private readUnsure(): void {
    if (this.answers === "unsure") this.readStore();
  }

  held(): string[] {
    return this.reserved()
      .flatMap((one) => linesOf(one.node, one))
      .sort();
  }

  reserved(): NodeReserved[] {
    return [...this.kernel.nodes().values()].map(({ reserved }) => reserved);
  }

  offers(): Offer[] {
    return [...this.kernel.nodes().values()].flatMap((node) =>
      [...node.offers.values()].map(({ offer }) => offer),
    );
  }

  /** The other framework returns its resources and declines them for a moment. */
  private gather(role: string, node: string): void {
    for (const { id, framework } of this.offers())
      if (framework !== role)
        this.feed({
          kind: "call",
          framework,
          call: { kind: "decline", offerIds: [id], refuseMs: 1000 },
        });
    if (this.offersOf(role, node).length > 0) return;
    this.feed({ kind: "call", framework: role, call: { kind: "revive" } });
  }

  private offersOf(role: string, node: string): Offer[] {
    return this.offers().filter((one) => one.framework === role && one.node === node);
  }

  private readStore(): void {
    this.feed(desired(nodes.map(admittedNode), { reserved: [...this.store.values()] }));
  }

  private feed(event: KernelEvent): void {
    const at = { nowMs: 0, wallMs: 0 };
    for (const effect of this.kernel.handle(event, at)) this.perform(effect);
    for (const effect of this.kernel.offer(at)) this.perform(effect);
  }

  private perform(effect: KernelEffect): void {
    if (effect.kind === "to-agent" && effect.message.kind === "reserved") {
      this.kept.set(effect.node, effect.message.reserved);
      for (const directory of effect.message.reserved.discarded) this.discarded.add(directory);
    }
    if (effect.kind === "to-framework" && effect.event.kind === "operation")
      this.outcome = effect.event.outcome.state;
    if (effect.kind !== "store-reserved") return;
    const { reserved } = effect;
    if (this.answers !== "refused") {
      this.store.set(reserved.node, reserved);
      this.backup.push([reserved.node, reserved]);
    }
    const problem =
      this.answers === "written"
        ? undefined
        : ({ fault: "store-unavailable", message: "away" } as const);
    this.feed({ kind: "reserved-stored", reserved, problem });
  }
}

function portionOf({ kind, role, size, id }: Act): Portion {
  const volume = kind === "create" || kind === "destroy" ? { id, path: "data" } : undefined;
  return portion({ diskMiB: size, reservations: [{ kind: "dynamic", role }], volume });
}

function linesOf(node: string, { portions }: NodeReserved): string[] {
  return portions.map((one) =>
    [node, reservedRole(one), ...(one.volume ? [one.volume.id] : []), one.diskMiB].join(" "),
  );
}

it("a reservation is never lost or given to others, and only destroyed volumes are removed", async () => {
  let done = 0;
  await fc.assert(
    fc.property(fc.array(act, { minLength: 5, maxLength: 40 }), (acts) => {
      const world = new World();
      for (const one of acts) {
        if (one === "failover") world.failOver();
        else if (one === "restored") world.restore();
        else world.act(one);
        expect(world.held()).toEqual(world.naive.lines());
        for (const { role, portions } of world.offers())
          for (const part of portions) expect([undefined, role]).toContain(reservedRole(part));
        for (const { portions } of world.reserved())
          for (const { volume } of portions)
            expect(world.discarded.has(volume?.directory ?? "")).toBe(false);
      }
      done += world.naive.lines().length;
    }),
    { numRuns: someOf(200) },
  );
  expect(done).toBeGreaterThan(someOf(100));
});
