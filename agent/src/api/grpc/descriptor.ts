import type { Descriptor } from "../../lib/protobuf/method";
import { message, type Messages } from "./message-declaration";
import { taskMessages } from "./task-codec";

/**
 * The protocol between agents and master: proto3, package `covey.link.v1`, one service
 * `MasterLink`. It is a JSON descriptor (protobufjs) instead of a .proto file, so that it is part
 * of the program and cannot get lost.
 *
 * Rules for changes: a field keeps its number forever. A new field is optional, and its absence
 * means today's behaviour. The number of a removed field goes into `reserved`. Units and meaning
 * are those of the model's fields of the same name.
 *
 * Presence: `optional` scalars and message fields may be absent (undefined in the model); all
 * others are always written. Maps are lists of `Pair`, which has the same bytes as a proto3
 * map<string, string>, because of keys like `__proto__`.
 */
export const linkDescriptor: Descriptor = {
  nested: {
    covey: {
      nested: {
        link: {
          nested: {
            v1: {
              nested: {
                MasterLink: {
                  methods: {
                    Attach: {
                      comment: "One agent, from its attach to its end or the master's.",
                      requestType: "AgentMessage",
                      requestStream: true,
                      responseType: "MasterMessage",
                      responseStream: true,
                    },
                    Keys: {
                      comment: "What seals the mesh; any agent answers any node.",
                      requestType: "KeysRequest",
                      responseType: "KeyRing",
                    },
                  },
                },
                ...agentMessages(),
                ...masterMessages(),
                ...nodeMessages(),
                ...taskMessages(),
                Pair: message({ key: ["string", 1], value: ["string", 2] }),
              },
            },
          },
        },
      },
    },
  },
};

function agentMessages(): Messages {
  return {
    /** Agent to master. The first message of a stream is `attach`. */
    AgentMessage: message(
      {
        attach: ["Attach", 1],
        status: ["StatusReport", 2],
        health: ["Health", 3],
        keysTaken: ["KeysTaken", 4],
        kept: ["Kept", 5],
      },
      { kind: ["attach", "status", "health", "keysTaken", "kept"] },
    ),
    Attach: message({
      node: ["NodeInfo", 1],
      tasks: ["TaskRecord", 2, "repeated"],
      reserved: ["NodeReserved", 3],
    }),
    StatusReport: message({ status: ["TaskStatus", 1], spec: ["TaskSpec", 2] }),
    Health: message({
      unhealthy: ["string", 1, "optional"],
      certificateEnds: ["CertificateEnds", 3, "optional"],
      fullDiskPercent: ["uint32", 2, "optional"],
      failedChecks: ["FailedCheck", 4, "repeated"],
      refusedLinks: ["RefusedLink", 5, "repeated"],
      largestContainers: ["string", 6, "optional"],
    }),
    RefusedLink: message({
      target: ["string", 1],
      protocol: ["string", 2],
      port: ["uint32", 3],
      client: ["string", 4, "optional"],
      isolation: ["string", 5, "optional"],
    }),
    FailedCheck: message({ check: ["string", 1], status: ["string", 2], message: ["string", 3] }),
    Kept: message({ tasks: ["string", 1, "repeated"] }),
    KeysTaken: message({ version: ["uint64", 1] }),
  };
}

function masterMessages(): Messages {
  return {
    /** Master to agent. Every message carries the master's term. */
    MasterMessage: message(
      {
        term: ["uint64", 1],
        attached: ["Attached", 2],
        launch: ["Launch", 3],
        kill: ["Kill", 4],
        acknowledge: ["Acknowledge", 5],
        keys: ["KeyRing", 6],
        reserved: ["NodeReserved", 7],
        amend: ["Launch", 8],
      },
      { kind: ["attached", "launch", "kill", "acknowledge", "keys", "reserved", "amend"] },
    ),
    Attached: message({}),
    Launch: message({ spec: ["TaskSpec", 1] }),
    Kill: message({
      taskId: ["string", 1],
      reason: ["string", 2],
      graceMs: ["uint32", 3, "optional"],
    }),
    Acknowledge: message({ taskId: ["string", 1], uuid: ["string", 2] }),
    KeysRequest: message({}),
    KeyRing: message({
      version: ["uint64", 1],
      keys: ["string", 2, "repeated"],
      step: ["string", 3, "optional"],
    }),
    NodeReserved: message({
      discarded: ["string", 1, "repeated"],
      node: ["string", 2],
      version: ["uint64", 3],
      portions: ["Portion", 4, "repeated"],
      done: ["DoneOperation", 5, "repeated"],
    }),
    DoneOperation: message({ framework: ["string", 1], id: ["string", 2], change: ["string", 3] }),
  };
}

function nodeMessages(): Messages {
  return {
    NodeInfo: message({
      name: ["string", 1],
      address: ["string", 2],
      resources: ["Resources", 3],
      attributes: ["Pair", 4, "repeated"],
      voter: ["bool", 5],
      version: ["string", 6],
      unhealthy: ["string", 7, "optional"],
      reserved: ["Portion", 8, "repeated"],
      startedAtMs: ["double", 9, "optional"],
      platform: ["string", 10, "optional"],
      ownPorts: ["uint32", 11, "repeated"],
      certificateEnds: ["CertificateEnds", 12, "optional"],
      isolation: ["string", 13, "optional"],
      publicAddresses: ["Addresses", 14, "optional"],
    }),
    /** An empty list differs from none. */
    Addresses: message({ all: ["string", 1, "repeated"] }),
    CertificateEnds: message({ nodeMs: ["double", 1], authorityMs: ["double", 2] }),
    Resources: message({
      cpus: ["double", 1],
      memMiB: ["double", 2],
      diskMiB: ["double", 3],
      ports: ["PortRange", 4, "repeated"],
      gpus: ["double", 5],
      sets: ["ItemSet", 6, "repeated"],
    }),
    ItemSet: message({ name: ["string", 1], items: ["string", 2, "repeated"] }),
    PortRange: message({ begin: ["uint32", 1], end: ["uint32", 2] }),
    /** A portion of reserved resources; without reservations, the rest. */
    Portion: message({
      reservations: ["Reservation", 1, "repeated"],
      volume: ["Volume", 2],
      cpus: ["double", 3],
      memMiB: ["double", 4],
      diskMiB: ["double", 5],
      ports: ["PortRange", 6, "repeated"],
      gpus: ["double", 7],
      sets: ["ItemSet", 8, "repeated"],
    }),
    Reservation: message({
      kind: ["string", 1],
      role: ["string", 2],
      principal: ["string", 3, "optional"],
      labels: ["Pair", 4, "repeated"],
    }),
    Volume: message({
      id: ["string", 1],
      principal: ["string", 2, "optional"],
      path: ["string", 3],
      readOnly: ["bool", 4, "optional"],
      directory: ["string", 5, "optional"],
    }),
  };
}
