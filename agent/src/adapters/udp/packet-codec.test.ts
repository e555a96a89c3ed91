import { decode, encode } from "@msgpack/msgpack";
import * as fc from "fast-check";
import type { MasterRecord, MemberRecord } from "../../model/mesh/member";
import type {
  ElectionMessage,
  MembershipMessage,
  MemberUpdate,
  MeshPacket,
} from "../../model/mesh/mesh-message";
import { digestBuckets } from "../../model/mesh/mesh-message";
import { electionKinds, membershipKinds, updateFields } from "../../model/mesh/packet-format";
import { decodePacket, encodePacket } from "./packet-codec";
import { someOf } from "../../../test/share";

const name = fc.stringMatching(/^[a-z]([a-z0-9-]{0,61}[a-z0-9])?$/);
const address = fc.ipV4();
const port = fc.integer({ min: 1, max: 65535 });
const count = fc.integer({ min: 0, max: 2 ** 48 });
const record: fc.Arbitrary<MemberRecord> = fc.record(
  {
    name,
    mesh: fc.record({ address, port }),
    apiPort: port,
    grpcPort: port,
    voter: fc.boolean(),
    version: fc.string({ maxLength: 32 }),
    host: name,
    pausing: fc.boolean(),
  },
  { requiredKeys: ["name", "mesh", "apiPort", "grpcPort", "voter", "version"] },
);
const update: fc.Arbitrary<MemberUpdate> = fc.record({
  status: fc.constantFrom("alive", "suspect", "dead", "left"),
  record,
  incarnation: count,
  from: name,
});
const digest = fc.array(fc.integer({ min: 0, max: 2 ** 32 - 1 }), {
  minLength: digestBuckets,
  maxLength: digestBuckets,
});
const membership: fc.Arbitrary<MembershipMessage> = fc.oneof(
  fc.record({ kind: fc.constantFrom("ping", "ping-req"), seq: count, target: name }),
  fc.record({ kind: fc.constantFrom("ack", "nack"), seq: count }),
  fc.record({
    kind: fc.constant("join"),
    update,
    digest,
  }),
  fc.record(
    { kind: fc.constant("state"), updates: fc.array(update, { maxLength: 6 }), digest },
    { requiredKeys: ["kind", "updates"] },
  ),
);
const maxTerm = 2 ** 48;
const version = count;
const id = fc.record({ term: fc.constantFrom(0, 1, 70), version });
const voters = fc.uniqueArray(name, { minLength: 1, maxLength: 7 });
const claim = fc.record(
  { term: fc.constantFrom(0, 1, 70), version, voters },
  {
    requiredKeys: ["term", "version"],
  },
);
const round = count;
const term = fc.integer({ min: 70, max: maxTerm });
const election: fc.Arbitrary<ElectionMessage> = fc.oneof(
  fc.record({ kind: fc.constantFrom("pre-vote", "vote"), term: count }),
  fc.record({
    kind: fc.constantFrom("pre-vote-reply", "vote-reply"),
    term: count,
    granted: fc.boolean(),
  }),
  fc.record({ kind: fc.constant("vote"), term: count, transferRound: count }),
  fc.record({
    kind: fc.constantFrom("heartbeat", "heartbeat-reply", "stand-now"),
    term: count,
    round: count,
  }),
  fc.record({ kind: fc.constantFrom("pre-vote", "vote"), term, electorate: id }),
  fc.record({ kind: fc.constant("vote"), term, transferRound: round, electorate: id }),
  fc.record({ kind: fc.constant("heartbeat"), term, round, electorate: claim }),
  fc.record({ kind: fc.constant("heartbeat-reply"), term, round, electorate: id }),
);
const master: fc.Arbitrary<MasterRecord> = fc.oneof(
  fc.record({ term: count, name, address, apiPort: port, grpcPort: port }),
  fc.record({
    term: count,
    name: fc.constant(undefined),
    address: fc.constant(""),
    apiPort: fc.constant(0),
    grpcPort: fc.constant(0),
  }),
);
const anyPacket: fc.Arbitrary<MeshPacket> = fc.record(
  {
    from: name,
    membership,
    election,
    gossip: fc.array(update, { minLength: 1, maxLength: 6 }),
    master,
  },
  { requiredKeys: ["from"] },
);

/** The packet as a later version may send it: with `more` behind the known fields of each list. */
function withLater(data: unknown, more: readonly unknown[]): unknown[] {
  const [from, message, ballot, rumours, term] = data as [string, ...(unknown[] | null)[]];
  const extend = (list: readonly unknown[], length: number): unknown[] => [
    ...Array.from({ length }, (_, place) => list[place] ?? null),
    ...more,
  ];
  const extendUpdate = (one: unknown): unknown[] => extend(one as unknown[], updateFields.length);
  const extendMessage = (
    list: unknown[] | null | undefined,
    kinds: readonly (readonly [unknown, readonly unknown[], string?])[],
  ): unknown => list && extend(list, 1 + (kinds[list[0] as number]?.[1].length ?? 0));
  return [
    from,
    extendMessage(message, membershipKinds),
    extendMessage(ballot, electionKinds),
    rumours?.map(extendUpdate),
    term && [...term, ...more],
    ...more,
  ];
}

describe("packet codec", () => {
  it("decodes every packet as it was", async () => {
    await fc.assert(
      fc.property(anyPacket, (packet) => {
        expect(decodePacket(encodePacket(packet))).toEqual(packet);
      }),
      { numRuns: someOf(500) },
    );
  });

  it.each([0, 1, 80, 81, 5001])("brings back a state of %i members, whole", async (length) => {
    const [one] = (await fc.sample(update, { seed: 1, numRuns: 1 })) as [MemberUpdate];
    const updates = Array.from({ length }, (_, incarnation) => ({ ...one, incarnation }));
    const packet: MeshPacket = { from: "a", membership: { kind: "state", updates } };
    expect(decodePacket(encodePacket(packet))).toEqual(packet);
  });

  it("does not run out of memory for nested lists that all announce many items", () => {
    const heads = Buffer.alloc(2 ** 18);
    for (let at = 0; at + 3 <= heads.length; at += 3) heads.set([0xdc, 0, 80], at);
    expect(decodePacket(heads)).toBeUndefined();
  });

  it("does not throw on any bytes", async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 2000 }), (bytes) => {
        expect(() => decodePacket(bytes)).not.toThrow();
      }),
      { numRuns: someOf(2000) },
    );
  });

  it("drops a damaged packet, or reads another valid one", async () => {
    const damage = fc.tuple(anyPacket, fc.nat(), fc.integer({ min: 1, max: 255 }), fc.boolean());
    await fc.assert(
      fc.property(damage, ([packet, at, bits, truncate]) => {
        const bytes = Uint8Array.from(encodePacket(packet));
        const place = at % bytes.length;
        const hurt = truncate
          ? bytes.subarray(0, place)
          : bytes.with(place, (bytes[place] ?? 0) ^ bits);
        const decoded = decodePacket(hurt);
        if (decoded) expect(decodePacket(encodePacket(decoded))).toEqual(decoded);
        else expect(decoded).toBeUndefined();
        if (truncate) expect(decoded).toBeUndefined();
      }),
      { numRuns: someOf(1000) },
    );
  });

  it("ignores fields that a later version appends to any list", async () => {
    const later = fc.array(
      fc.letrec((tie) => ({
        value: fc.oneof(
          { maxDepth: 3 },
          fc.constant(null),
          fc.boolean(),
          fc.integer(),
          fc.string({ maxLength: 300 }),
          fc.array(tie("value"), { maxLength: 5 }),
        ),
      })).value,
      { minLength: 1, maxLength: 4 },
    );
    await fc.assert(
      fc.property(anyPacket, later, (packet, more) => {
        const data = withLater(decode(encodePacket(packet)), more);
        expect(decodePacket(encode(data))).toEqual(packet);
      }),
      { numRuns: someOf(500) },
    );
  });

  it("drops a message of a later kind, and takes the rest of its packet", async () => {
    const kind = fc.integer({ min: 7, max: 2 ** 48 });
    const fields = fc.array(fc.oneof(fc.integer(), fc.string(), fc.constant(null)));
    await fc.assert(
      fc.property(anyPacket, kind, fields, ({ from, gossip, master: current }, later, values) => {
        const rest = { from, ...(gossip && { gossip }), ...(current && { master: current }) };
        const data = decode(encodePacket(rest)) as unknown[];
        const packet = data.with(1, [later, ...values]).with(2, [later, ...values]);
        expect(decodePacket(encode(packet))).toEqual(rest);
      }),
    );
  });

  const valid = [0, 1, null, "b", "10.0.0.1", 7442, 7440, 7441, true, "1"];
  it.each([
    ["a map", { from: "a" }],
    ["too few fields", ["a", null, null, []]],
    ["an empty sender", ["", null, null, [], null]],
    ["a sender that is not a text", [7, null, null, [], null]],
    ["a negative number", ["a", [2, -1], null, [], null]],
    ["a fraction", ["a", [2, 1.5], null, [], null]],
    ["a number too large", ["a", [2, 2 ** 53], null, [], null]],
    ["a ping without target", ["a", [0, 1], null, [], null]],
    ["a join without digest", ["a", [4, valid], null, [], null]],
    ["a state that is not a list of lists", ["a", [5, valid], null, [], null]],
    ["a state with an empty list in it", ["a", [5, [[]]], null, [], null]],
    ["a state with a digest too short", ["a", [5, [[valid]], [1, 2]], null, [], null]],
    ["a digest too short", ["a", [4, valid, [1, 2]], null, [], null]],
    ["a vote with a field of the wrong type", ["a", null, [2, 1, true], [], null]],
    ["an electorate of a later term", ["a", null, [4, 5, 1, [6, 1, ["a"]]], [], null]],
    ["an electorate without voters", ["a", null, [4, 5, 1, [5, 1, []]], [], null]],
    [
      "an electorate of eight",
      ["a", null, [4, 5, 1, [5, 1, "a,b,c,d,e,f,g,h".split(",")]], [], null],
    ],
    ["an electorate with a name twice", ["a", null, [4, 5, 1, [5, 1, ["a", "a"]]], [], null]],
    ["a message whose kind is not a number", ["a", ["ping", 1], null, [], null]],
    ["an unknown status", ["a", null, null, [valid.with(0, 4)], null]],
    ["an invalid address", ["a", null, null, [valid.with(4, "10.0.0.256")], null]],
    ["port 0", ["a", null, null, [valid.with(5, 0)], null]],
    ["a flag that is a number", ["a", null, null, [valid.with(8, 1)], null]],
    ["a name of 64 letters", ["a", null, null, [valid.with(3, "b".repeat(64))], null]],
    ["a master without address", ["a", null, null, [], [1, "m", "", 1, 1]]],
  ])("refuses %s", (_, value) => {
    expect(decodePacket(encode(["a", null, null, [valid], null]))).toBeDefined();
    expect(decodePacket(encode(value))).toBeUndefined();
  });
});
