import type * as Codec from "../../src/adapters/udp/packet-codec";
import { decodePacket, encodePacket } from "../../src/adapters/udp/packet-codec";
import { leastVersion, version } from "../../src/contract/version";
import type * as Format from "../../src/model/mesh/packet-format";
import { type Field, text } from "../../src/model/mesh/wire";
import type * as Nodes from "./mesh-node";
import { MeshNode } from "./mesh-node";
import type { MeshWorld, Release } from "./mesh-world";
import { eachMesh } from "./seeds";

const today: Release = {
  version,
  Node: MeshNode,
  record: {},
  encode: encodePacket,
  decode: decodePacket,
};

/** No field has been added since, so this code stands for it. */
const first: Release = { ...today, version: leastVersion };

/** This code with one more field, added as docs/internals/mesh.md says. */
function nextRelease(): Release {
  let next = today;
  jest.isolateModules(() => {
    const { updateFields } = jest.requireActual<typeof Format>(
      "../../src/model/mesh/packet-format",
    );
    const fields = updateFields as unknown as Field<{ readonly zone?: string }>[];
    fields.push(["zone", text(63), "99.0.0"]);
    const codec = jest.requireActual<typeof Codec>("../../src/adapters/udp/packet-codec");
    const { MeshNode: Node } = jest.requireActual<typeof Nodes>("./mesh-node");
    const { encodePacket: encode, decodePacket: decode } = codec;
    next = { version: "99.0.0", Node, record: { zone: "eu" }, encode, decode };
  });
  return next;
}

function allAlive(world: MeshWorld): boolean {
  const names = [...world.nodes().keys()];
  return names.every((one) => names.every((other) => world.statusAt(one, other) === "alive"));
}

function deaths(world: MeshWorld): string[] {
  return world.events.flatMap(({ name, event }) =>
    event.kind === "member" && event.member.status === "dead"
      ? [`${event.member.record.name} at ${name}`]
      : [],
  );
}

/** For how many other members the nodes know the zone, in all. */
function zonesSeen(world: MeshWorld): number {
  return [...world.nodes()].reduce((sum, [name, { membership }]) => {
    const others = membership.members().filter(({ record }) => record.name !== name);
    return sum + others.filter(({ record }) => "zone" in record).length;
  }, 0);
}

describe("a cluster with agents of three versions", () => {
  it("loses no member and no packet, and uses a new field while every member reads it", () => {
    const next = nextRelease();
    const releases = new Map<string, Release>();
    const releaseOf = (name: string): Release => releases.get(name) ?? first;
    eachMesh(2, { nodes: 10, voters: 3, releaseOf }, (world) => {
      const running = world.names.slice(0, 9);
      const start = (name: string, release: Release): void => {
        releases.set(name, release);
        // Higher than before the restart, like the wall clock that agents use.
        world.start(name, { incarnation: Math.floor(world.clock.nowMs()) });
        world.advance(500);
      };
      const settles = (zones: number): void => {
        const isSettled = (): boolean => allAlive(world) && zonesSeen(world) === zones;
        expect(world.advanceUntil(isSettled, 20_000)).toBeDefined();
        world.advance(20_000);
        expect([world.refused, deaths(world), zonesSeen(world)]).toEqual([[], [], zones]);
        expect(world.master()).toBeDefined();
      };
      for (const [at, name] of running.entries()) start(name, [first, today, next][at % 3] ?? next);
      settles(0);
      for (const name of running.filter((one) => releaseOf(one) !== next)) {
        world.crash(name);
        start(name, next);
      }
      settles(9 * 8);
      start("n10", first);
      settles(0);
    });
  });
});
