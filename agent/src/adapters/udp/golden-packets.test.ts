import type { MeshPacket } from "../../model/mesh/mesh-message";
import { leastVersion } from "../../contract/version";
import { packetFor } from "../../model/mesh/packet-format";
import { decodePacket, encodePacket } from "./packet-codec";
import { Seal } from "./seal";

const mesh = { address: "10.0.0.2", port: 7442 };
const record = { name: "b", mesh, apiPort: 7440, grpcPort: 7441, voter: true, version: "0.1.0" };
const alive = { status: "alive", record, incarnation: 1766448000000, from: "b" } as const;
const digest = Array.from({ length: 32 }, (_, bucket) => bucket * 4);
const id = { term: 4, version: 2 };
const electorate = { ...id, voters: ["a", "b", "c"] };
const master = { term: 3, name: "b", address: "b.example", apiPort: 7440, grpcPort: 7441 };

type Packet = Omit<MeshPacket, "from">;
const member = (more: object = {}, about: object = {}): Packet => ({
  gossip: [{ ...alive, ...more, record: { ...record, ...about } }],
});
const membership = (message: Packet["membership"]): Packet => ({ membership: message });
const election = (message: Packet["election"]): Packet => ({ election: message });

/**
 * Bytes that the encoder of version 0.1.0 wrote, in hex; the sender is `a`. They never change: a
 * new field gets a line of its own.
 */
const golden: readonly (readonly [meaning: string, packet: Packet, hex: string])[] = [
  ["nothing but its sender", {}, "95a161c0c090c0"],
  ["ping", membership({ kind: "ping", seq: 7, target: "b" }), "95a161930007a162c090c0"],
  [
    "ping-req",
    membership({ kind: "ping-req", seq: 70000, target: "b" }),
    "95a1619301ce00011170a162c090c0",
  ],
  ["ack", membership({ kind: "ack", seq: 7 }), "95a161920207c090c0"],
  ["nack", membership({ kind: "nack", seq: 7 }), "95a161920307c090c0"],
  [
    "join",
    membership({ kind: "join", update: alive, digest }),
    "95a16193049a00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30dc00200004080c1014181c2024282c3034383c4044484c5054585c6064686c7074787cc090c0",
  ],
  [
    "state, of one that answers by datagram",
    membership({ kind: "state", updates: [alive] }),
    "95a161920591919a00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30c090c0",
  ],
  [
    "state, with the digest of one that answers by stream",
    membership({ kind: "state", updates: [alive], digest }),
    "95a161930591919a00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30dc00200004080c1014181c2024282c3034383c4044484c5054585c6064686c7074787cc090c0",
  ],
  [
    "state, of nobody",
    membership({ kind: "state", updates: [], digest }),
    "95a161930590dc00200004080c1014181c2024282c3034383c4044484c5054585c6064686c7074787cc090c0",
  ],
  [
    "a member that is alive",
    member(),
    "95a161c0c0919a00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30c0",
  ],
  [
    "a suspect, and who accuses it",
    member({ status: "suspect", from: "c" }),
    "95a161c0c0919a01cf0000019b48816c00a163a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30c0",
  ],
  [
    "a dead member that has a DNS name",
    member({ status: "dead", from: "c" }, { host: "b.example" }),
    "95a161c0c0919b02cf0000019b48816c00a163a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30a9622e6578616d706c65c0",
  ],
  [
    "a member that left, and is no voter",
    member({ status: "left" }, { voter: false }),
    "95a161c0c0919a03cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c2a5302e312e30c0",
  ],
  [
    "a member that is restarting",
    member({}, { pausing: true }),
    "95a161c0c0919c00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30c0c3c0",
  ],
  [
    "a member with every optional field",
    member({}, { host: "b.example", pausing: false }),
    "95a161c0c0919c00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e30a9622e6578616d706c65c2c0",
  ],
  ["the master of a term", { master }, "95a161c0c0909503a162a9622e6578616d706c65cd1d10cd1d11"],
  [
    "a term without a master",
    { master: { term: 3, name: undefined, address: "", apiPort: 0, grpcPort: 0 } },
    "95a161c0c0909503c0a00000",
  ],
  ["pre-vote", election({ kind: "pre-vote", term: 5 }), "95a161c092000590c0"],
  [
    "pre-vote, with an electorate",
    election({ kind: "pre-vote", term: 5, electorate: id }),
    "95a161c093000592040290c0",
  ],
  [
    "pre-vote-reply",
    election({ kind: "pre-vote-reply", term: 5, granted: true }),
    "95a161c0930105c390c0",
  ],
  ["vote", election({ kind: "vote", term: 5 }), "95a161c092020590c0"],
  [
    "vote, after a transfer of leadership",
    election({ kind: "vote", term: 5, transferRound: 9 }),
    "95a161c09302050990c0",
  ],
  [
    "vote, with an electorate",
    election({ kind: "vote", term: 5, electorate: id }),
    "95a161c0940205c092040290c0",
  ],
  [
    "vote, with both",
    election({ kind: "vote", term: 5, transferRound: 9, electorate: id }),
    "95a161c09402050992040290c0",
  ],
  ["vote-reply", election({ kind: "vote-reply", term: 5, granted: false }), "95a161c0930305c290c0"],
  ["heartbeat", election({ kind: "heartbeat", term: 5, round: 9 }), "95a161c09304050990c0"],
  [
    "heartbeat, with the id of the electorate",
    election({ kind: "heartbeat", term: 5, round: 9, electorate: id }),
    "95a161c09404050992040290c0",
  ],
  [
    "heartbeat, with the voters",
    election({ kind: "heartbeat", term: 5, round: 9, electorate }),
    "95a161c09404050993040293a161a162a16390c0",
  ],
  [
    "heartbeat-reply",
    election({ kind: "heartbeat-reply", term: 5, round: 9 }),
    "95a161c09305050990c0",
  ],
  [
    "heartbeat-reply, with an electorate",
    election({ kind: "heartbeat-reply", term: 5, round: 9, electorate: id }),
    "95a161c09405050992040290c0",
  ],
  ["stand-now", election({ kind: "stand-now", term: 5, round: 9 }), "95a161c09306050990c0"],
  [
    "everything at once",
    {
      membership: { kind: "ack", seq: 7 },
      election: { kind: "stand-now", term: 5, round: 9 },
      gossip: [alive],
      master: { ...master, address: "10.0.0.2" },
    },
    "95a16192020793060509919a00cf0000019b48816c00c0a162a831302e302e302e32cd1d12cd1d10cd1d11c3a5302e312e309503a162a831302e302e302e32cd1d10cd1d11",
  ],
];

describe("packets of version 0.1.0", () => {
  it.each(golden)("%s: is read", (_, packet, hex) => {
    expect(decodePacket(Buffer.from(hex, "hex"))).toEqual({ from: "a", ...packet });
  });

  it.each(golden)("%s: goes to a member of the oldest version byte for byte", (_, packet, hex) => {
    const bytes = encodePacket(packetFor(leastVersion, { from: "a", ...packet }));
    expect(Buffer.from(bytes).toString("hex")).toBe(hex);
  });

  it.each([
    [
      "datagram",
      "01d22a27b7f9d3fa9b9a328b7e086efa68a1572262d2c94bafcc259fb03a7fe208430de84d3337f0f1c8e8a5c689b27437ab5d535e8ab6d62945cbee9a6e",
    ],
    [
      "stream",
      "011683effca8e6588f0309a8927a923672e643dbdac9ddab49f699b874da5d2eb8821e23e0dff7c7e932cd387c41326cc165f1c367161efe534c97e913e2",
    ],
  ] as const)("are opened as its key sealed them: %s", (path, hex) => {
    const seal = new Seal("prod", path, [Buffer.alloc(32, 1)]);
    expect(seal.open(Buffer.from(hex, "hex"))).toEqual({
      packet: { from: "a", membership: { kind: "ping", seq: 7, target: "b" } },
      from: { address: "10.0.0.1", port: 7442 },
    });
  });
});
