/**
 * The format of the mesh's packets: which field stands where, and since which version. Positions
 * are the format, so append and never reorder. docs/internals/mesh.md says how to add a field.
 */
import { type ElectorateClaim, type ElectorateId, maxVoters } from "./electorate";
import type { Endpoint } from "./endpoint";
import type { MasterRecord, MemberRecord, MemberStatus } from "./member";
import type { ElectionMessage, MembershipMessage, MemberUpdate, MeshPacket } from "./mesh-message";
import { digestBuckets } from "./mesh-message";
import { address, checked, choice, count, flag, host, integer, nodeName, port, text } from "./wire";
import { dataBytes, type Field, type Form, type Kind } from "./wire";
import { listOf, maxListLength, oneOfKinds, orNull, record } from "./wire";

/** An update as one list. `by`: the accuser; undefined: the member itself. */
type FlatUpdate = Omit<MemberUpdate, "record" | "from"> &
  Omit<MemberRecord, "mesh"> &
  Endpoint & { readonly by: string | undefined };

export const updateFields: readonly Field<FlatUpdate>[] = [
  ["status", choice<MemberStatus>(["alive", "suspect", "dead", "left"])],
  ["incarnation", count],
  ["by", orNull(nodeName)],
  ["name", nodeName],
  ["address", address],
  ["port", port],
  ["apiPort", port],
  ["grpcPort", port],
  ["voter", flag],
  ["version", text(64)],
  ["host", host, "0.1.0"],
  ["pausing", flag, "0.1.0"],
];

const flatUpdate = record(updateFields);
const update: Form<MemberUpdate> = {
  write: ({ status, incarnation, from, record: { mesh, ...rest } }, version) => {
    const by = from === rest.name ? undefined : from;
    return flatUpdate.write({ ...rest, ...mesh, status, incarnation, by }, version);
  },
  read: (data) => {
    const { status, incarnation, by, name, address, port, ...rest } = flatUpdate.read(data);
    const record = { name, mesh: { address, port }, ...rest };
    return { status, incarnation, from: by ?? name, record };
  },
};

const updates = listOf(update, 0, maxListLength);
const gossip: Form<readonly MemberUpdate[] | undefined> = {
  write: (rumours, version) => updates.write(rumours ?? [], version),
  read: (data) => {
    const rumours = updates.read(data);
    return rumours.length > 0 ? rumours : undefined;
  },
};

/** A packet can hold an update for each member of the cluster, in lists of `maxListLength`. */
const chunks = listOf(listOf(update, 1, maxListLength), 0, maxListLength);
const state: Form<readonly MemberUpdate[]> = {
  write: (all, version) => {
    const length = Math.ceil(all.length / maxListLength);
    const chunk = (at: number): readonly MemberUpdate[] =>
      all.slice(at * maxListLength, (at + 1) * maxListLength);
    return chunks.write(
      Array.from({ length }, (_, at) => chunk(at)),
      version,
    );
  },
  read: (data) => chunks.read(data).flat(),
};
const digest = listOf(integer(0, 2 ** 32 - 1), digestBuckets, digestBuckets);

export const membershipKinds: readonly Kind<MembershipMessage>[] = [
  [
    "ping",
    [
      ["seq", count],
      ["target", nodeName],
    ],
  ],
  [
    "ping-req",
    [
      ["seq", count],
      ["target", nodeName],
    ],
  ],
  ["ack", [["seq", count]]],
  ["nack", [["seq", count]]],
  [
    "join",
    [
      ["update", update],
      ["digest", digest],
    ],
  ],
  [
    "state",
    [
      ["updates", state],
      ["digest", digest, "0.1.0"],
    ],
  ],
];

const electorateId = record<ElectorateId>([
  ["term", count],
  ["version", count],
]);
const voters = checked(
  listOf(nodeName, 1, maxVoters),
  "each voter must be named once",
  (names) => new Set(names).size === names.length,
);
const electorateClaim = record<ElectorateClaim>([
  ["term", count],
  ["version", count],
  ["voters", voters, "0.1.0"],
]);

export const electionKinds: readonly Kind<ElectionMessage>[] = [
  [
    "pre-vote",
    [
      ["term", count],
      ["electorate", electorateId, "0.1.0"],
    ],
  ],
  [
    "pre-vote-reply",
    [
      ["term", count],
      ["granted", flag],
    ],
  ],
  [
    "vote",
    [
      ["term", count],
      ["transferRound", count, "0.1.0"],
      ["electorate", electorateId, "0.1.0"],
    ],
  ],
  [
    "vote-reply",
    [
      ["term", count],
      ["granted", flag],
    ],
  ],
  [
    "heartbeat",
    [
      ["term", count],
      ["round", count],
      ["electorate", electorateClaim, "0.1.0"],
    ],
  ],
  [
    "heartbeat-reply",
    [
      ["term", count],
      ["round", count],
      ["electorate", electorateId, "0.1.0"],
    ],
  ],
  [
    "stand-now",
    [
      ["term", count],
      ["round", count],
    ],
  ],
];

const election = checked(
  oneOfKinds(electionKinds),
  "whoever knows an electorate knows its term",
  (message) =>
    !message || !("electorate" in message) || (message.electorate?.term ?? 0) <= message.term,
);

/** A term without a master needs no address. */
const master = checked(
  record<MasterRecord>([
    ["term", count],
    ["name", orNull(nodeName)],
    ["address", text(253)],
    ["apiPort", integer(0, 65535)],
    ["grpcPort", integer(0, 65535)],
  ]),
  "a master has an address and ports",
  ({ name, address: at, apiPort, grpcPort }) =>
    name === undefined || (host.read(at) === at && apiPort > 0 && grpcPort > 0),
);

const packetFields: readonly Field<MeshPacket>[] = [
  ["from", nodeName],
  ["membership", oneOfKinds(membershipKinds)],
  ["election", election],
  ["gossip", gossip],
  ["master", orNull(master)],
];

export const packetForm = record(packetFields);

/** The packet as an agent of that version reads it: without the fields that came later. */
export function packetFor(version: string, packet: MeshPacket): MeshPacket {
  return readAs(packetForm, packet, version);
}

/** The record as an agent of that version reads it. */
export function recordFor(version: string, known: MemberRecord): MemberRecord {
  return readAs(update, claimOf(known), version).record;
}

/** An invalid value stays as it is, and its receiver refuses it. */
function readAs<T>(form: Form<T>, value: T, version: string): T {
  try {
    return form.read(form.write(value, version));
  } catch {
    return value;
  }
}

function claimOf(known: MemberRecord): MemberUpdate {
  return { status: "alive", incarnation: 0, from: known.name, record: known };
}

/** Whether two records are equal as they travel. */
export function sameRecord(a: MemberRecord, b: MemberRecord): boolean {
  const dataOf = (one: MemberRecord): string => JSON.stringify(update.write(claimOf(one)));
  return a === b || dataOf(a) === dataOf(b);
}

/** At least what the update takes in a packet. */
export function updateBytes(one: MemberUpdate): number {
  return dataBytes(update.write(one));
}
