import { randomBytes } from "node:crypto";
import { SeededRandom } from "../../../test/fakes/seeded-random";
import { someOf } from "../../../test/share";
import { type Electorate, maxVoters } from "../../model/mesh/electorate";
import { digestBuckets, type MemberUpdate, type MeshPacket } from "../../model/mesh/mesh-message";
import { Envelope } from "./envelope";
import { decodePacket, encodePacket } from "./packet-codec";
import { Seal } from "./seal";
import { writeStamp } from "./session";

const cluster = "fuzz";
const inputs = someOf(50_000);

/** The longest datagram that a socket may return. */
const maxBytes = 2048;

/** First bytes of long MessagePack values: texts, lists, maps, extensions and numbers. */
const heads = [0xc1, 0xc6, 0xc9, 0xcf, 0xd3, 0xd9, 0xdb, 0xdc, 0xdd, 0xde, 0xdf, 0x9f, 0x8f, 0xbf];

/** Broken: the input changed when it was encoded again, or was accepted though damaged. */
type Verdict = "dropped" | "taken" | "broken";

// The same seed gives the same inputs, except for the nonces of encrypted ones.
test("no packet breaks the decoder or the seal, however damaged", () => {
  const random = new SeededRandom("unit");
  const corpus = Array.from({ length: 64 }, () => encodePacket(anyPacket(random)));
  const sealed = new SealedInputs(random);
  const room = new Uint8Array(maxBytes);
  const verdicts = { dropped: 0, taken: 0, broken: 0 };
  for (let count = 0; count < inputs; count++) {
    const bytes = nextInput(random, corpus, room);
    // Encrypting takes much longer than decoding.
    verdicts[random.integer(0, 7) === 0 ? sealed.open(bytes) : openBare(bytes)] += 1;
  }
  expect(verdicts.broken).toBe(0);
  expect(verdicts.taken).toBeGreaterThan(inputs / 50);
});

/**
 * Inputs as from a socket: nonsense that was encrypted with the key, and damaged or invented
 * packets.
 */
class SealedInputs {
  private readonly key = randomBytes(32);
  private readonly envelope = new Envelope(cluster, "datagram", [this.key]);
  private readonly seal = new Seal(cluster, "datagram", [randomBytes(32), this.key]);
  private count = 0;

  constructor(private readonly random: SeededRandom) {}

  /** Throws if `Seal` does. */
  open(content: Uint8Array): Verdict {
    const { random } = this;
    const way = random.integer(0, 3);
    if (way === 0) return this.refused(content);
    const sealed = this.envelope.seal(Buffer.concat([this.stamp(), content]));
    if (way > 1) return "packet" in this.seal.open(sealed) ? "taken" : "dropped";
    const at = random.integer(0, sealed.length - 1);
    if (random.chance(0.5)) return this.refused(sealed.subarray(0, at));
    sealed[at] = (sealed[at] ?? 0) ^ random.integer(1, 255);
    return this.refused(sealed);
  }

  private refused(bytes: Uint8Array): Verdict {
    return "packet" in this.seal.open(bytes) ? "broken" : "dropped";
  }

  /** Usually the stamp of a new packet, sometimes random numbers or too few bytes. */
  private stamp(): Uint8Array {
    const { random } = this;
    this.count += 1;
    const odd = random.chance(0.2);
    const stamp = writeStamp({
      startedAtMs: odd ? random.integer(0, 2 ** 48 - 1) : 1,
      nonce: odd ? random.integer(0, 2 ** 32 - 1) : 1,
      count: odd ? random.integer(0, 2 ** 48 - 1) : this.count,
      sender: { address: "10.0.0.1", port: odd ? random.integer(0, 65_535) : 7442 },
    });
    return random.chance(0.05) ? stamp.subarray(0, random.integer(0, stamp.length - 1)) : stamp;
  }
}

function openBare(bytes: Uint8Array): Verdict {
  const packet = decodePacket(bytes);
  if (!packet) return "dropped";
  return decodePacket(encodePacket(packet)) ? "taken" : "broken";
}

/** A packet with changed bytes, a cut or spliced one, or random bytes. Written into `room`. */
function nextInput(
  random: SeededRandom,
  corpus: readonly Uint8Array[],
  room: Uint8Array,
): Uint8Array {
  const way = random.integer(0, 7);
  if (way === 0) return chance(random, room);
  const base = random.pick(corpus);
  room.set(base);
  let length = base.length;
  if (way === 1) length = random.integer(0, base.length - 1);
  if (way === 2) {
    const other = random.pick(corpus);
    const at = random.integer(0, base.length - 1);
    room.set(other.subarray(0, maxBytes - at), at);
    length = Math.min(maxBytes, at + other.length);
  }
  for (let change = random.integer(1, 4); change > 0; change--)
    room[random.integer(0, Math.max(0, length - 1))] = random.chance(0.5)
      ? random.pick(heads)
      : random.integer(0, 255);
  return room.subarray(0, length);
}

function chance(random: SeededRandom, room: Uint8Array): Uint8Array {
  const length = random.integer(0, 64);
  for (let at = 0; at < length; at++) room[at] = random.integer(0, 255);
  return room.subarray(0, length);
}

function anyPacket(random: SeededRandom): MeshPacket {
  const update = anyUpdate(random);
  const seq = random.integer(0, 2 ** 31);
  const digest = new Array<number>(digestBuckets).fill(seq);
  const membership = random.pick([
    { kind: "ping", seq, target: "b" } as const,
    { kind: "ping-req", seq, target: "b" } as const,
    { kind: "ack", seq } as const,
    { kind: "nack", seq } as const,
    { kind: "join", update, digest } as const,
    { kind: "state", updates: [update, anyUpdate(random)] } as const,
    { kind: "state", updates: [update], digest } as const,
  ]);
  const master = { term: seq, name: "m", address: "10.0.0.1", apiPort: 1, grpcPort: 2 };
  const election = random.pick([
    { kind: "pre-vote", term: seq } as const,
    { kind: "vote", term: seq, transferRound: 7 } as const,
    { kind: "vote-reply", term: seq, granted: true } as const,
    { kind: "heartbeat", term: seq, round: 7 } as const,
    { kind: "heartbeat", term: seq, round: 7, electorate: anyElectorate(random) } as const,
    { kind: "heartbeat-reply", term: seq, round: 7, electorate: { term: 0, version: 9 } } as const,
    { kind: "pre-vote", term: seq, electorate: { term: 0, version: 9 } } as const,
    { kind: "stand-now", term: seq, round: 7 } as const,
  ]);
  const gossip = Array.from({ length: random.integer(0, 5) }, () => anyUpdate(random));
  return { from: "a", membership, ...(random.chance(0.5) && { election, master }), gossip };
}

function anyElectorate(random: SeededRandom): Electorate {
  const voters = Array.from({ length: random.integer(1, maxVoters) }, (_, at) => `n${at}`);
  return { term: 0, version: random.integer(0, 2 ** 40), voters };
}

function anyUpdate(random: SeededRandom): MemberUpdate {
  const name = `n${random.integer(1, 999)}`;
  const mesh = { address: `10.0.0.${random.integer(1, 255)}`, port: 7442 };
  const record = { name, mesh, apiPort: 7440, grpcPort: 7441, voter: true, version: "0.1.0" };
  const status = random.pick(["alive", "suspect", "dead", "left"] as const);
  return { status, record, incarnation: random.integer(0, 2 ** 40), from: "b" };
}
