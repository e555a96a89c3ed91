import { readKeyRing } from "../../model/mesh/key-ring";
import type { KeyRing } from "../../model/mesh/key-ring";
import type { NodeInfo } from "../../model/node/node-info";
import { readSets } from "../../model/sharing/item-set";
import { readReserved } from "../../model/sharing/reservations";
import type { NodeReserved } from "../../model/sharing/reservations";
import type { Resources } from "../../model/sharing/resources";
import type { AgentMessage, MasterMessage } from "../../ports/master-link";
import {
  decodePortions,
  decodeReportedSpec,
  decodeTaskRecord,
  decodeTaskSpec,
  decodeTaskStatus,
  encodeReportedSpec,
  encodeTaskRecord,
  encodeTaskSpec,
  encodeTaskStatus,
} from "./task-codec";
import { toPairs, UnknownKind, WireError, WireMessage } from "./wire";

export function encodeAgentMessage(message: AgentMessage): object {
  switch (message.kind) {
    case "attach":
      return {
        attach: {
          node: encodeNodeInfo(message.node),
          tasks: message.tasks.map(encodeTaskRecord),
          reserved: message.reserved,
        },
      };
    case "status":
      return {
        status: {
          status: encodeTaskStatus(message.status),
          spec: encodeReportedSpec(message.spec),
        },
      };
    case "health":
      return {
        health: {
          unhealthy: message.unhealthy,
          fullDiskPercent: message.fullDiskPercent,
          largestContainers: message.largestContainers,
          failedChecks: message.failedChecks,
          refusedLinks: message.refusedLinks,
          certificateEnds: message.certificateEnds,
        },
      };
    case "kept":
      return { kept: { tasks: message.tasks } };
    case "keys-taken":
      return { keysTaken: { version: message.version } };
  }
}

/** Throws WireError. */
export function decodeAgentMessage(value: unknown): AgentMessage {
  const wire = new WireMessage(value, "AgentMessage");
  if (wire.has("attach")) {
    const attach = wire.message("attach");
    const node = decodeNodeInfo(attach.message("node"));
    const tasks = attach.messages("tasks").map(decodeTaskRecord);
    // If the value cannot be read, the store's copy applies.
    const reserved = attach.optional("reserved", (field) => orUnknown(attach, field));
    return { kind: "attach", node, tasks, reserved };
  }
  if (wire.has("status")) {
    const report = wire.message("status");
    const status = decodeTaskStatus(report.message("status"));
    return { kind: "status", status, spec: decodeReportedSpec(report) };
  }
  if (wire.has("health")) {
    const health = wire.message("health");
    return {
      kind: "health",
      unhealthy: health.optional("unhealthy", (field) => health.text(field)),
      ...decodeCertificateEnds(health),
      ...decodeFailedChecks(health),
      ...decodeRefusedLinks(health),
      fullDiskPercent: health.optional("fullDiskPercent", (field) => health.integer(field)),
      largestContainers: health.optional("largestContainers", (field) => health.text(field)),
    };
  }
  if (wire.has("kept")) return { kind: "kept", tasks: wire.message("kept").texts("tasks") };
  if (wire.has("keysTaken"))
    return { kind: "keys-taken", version: wire.message("keysTaken").integer("version") };
  throw new UnknownKind("AgentMessage");
}

function decodeFailedChecks(health: WireMessage): Pick<NodeInfo, "failedChecks"> {
  const failedChecks = health.messages("failedChecks").map((one) => ({
    check: one.text("check"),
    status: one.text("status") === "error" ? ("error" as const) : ("warning" as const),
    message: one.text("message"),
  }));
  return failedChecks.length === 0 ? {} : { failedChecks };
}

function decodeRefusedLinks(health: WireMessage): Pick<NodeInfo, "refusedLinks"> {
  const refusedLinks = health.messages("refusedLinks").map((one) => ({
    target: one.text("target"),
    protocol: one.text("protocol"),
    port: one.integer("port"),
    client: one.optional("client", (field) => one.text(field)),
    ...(one.has("isolation") && {
      isolation: one.oneOf("isolation", ["report", "enforce"] as const),
    }),
  }));
  return refusedLinks.length === 0 ? {} : { refusedLinks };
}

export function encodeMasterMessage(message: MasterMessage): object {
  const { term } = message;
  switch (message.kind) {
    case "attached":
      return { term, attached: {} };
    case "launch":
      return { term, launch: { spec: encodeTaskSpec(message.spec) } };
    case "amend":
      return { term, amend: { spec: encodeReportedSpec(message.spec) } };
    case "kill":
      return {
        term,
        kill: { taskId: message.taskId, reason: message.reason, graceMs: message.graceMs },
      };
    case "acknowledge":
      return { term, acknowledge: { taskId: message.taskId, uuid: message.uuid } };
    case "keys":
      return { term, keys: message.ring };
    case "reserved":
      return { term, reserved: message.reserved };
  }
}

/** Throws WireError. */
export function decodeMasterMessage(value: unknown): MasterMessage {
  const wire = new WireMessage(value, "MasterMessage");
  const term = wire.integer("term");
  if (wire.has("attached")) return { kind: "attached", term };
  if (wire.has("launch")) return decodeLaunch(term, wire.message("launch"));
  if (wire.has("amend"))
    return { kind: "amend", term, spec: decodeReportedSpec(wire.message("amend")) };
  if (wire.has("kill")) {
    const kill = wire.message("kill");
    const graceMs = kill.optional("graceMs", (field) => kill.integer(field));
    return {
      kind: "kill",
      term,
      taskId: kill.filled("taskId"),
      reason: kill.text("reason"),
      graceMs,
    };
  }
  if (wire.has("acknowledge")) {
    const taken = wire.message("acknowledge");
    return { kind: "acknowledge", term, taskId: taken.filled("taskId"), uuid: taken.text("uuid") };
  }
  if (wire.has("keys")) return { kind: "keys", term, ring: decodeKeyRing(wire.message("keys")) };
  if (wire.has("reserved")) {
    const reserved = orUnknown(wire, "reserved");
    // This is sent at each attach, so a stream that ended because of it would end again each time.
    if (!reserved) throw new UnknownKind("MasterMessage.reserved");
    return { kind: "reserved", term, reserved };
  }
  throw new UnknownKind("MasterMessage");
}

/** An unreadable task must be refused by its id, or the master would wait for it. */
function decodeLaunch(term: number, launch: WireMessage): MasterMessage {
  try {
    return { kind: "launch", term, spec: decodeTaskSpec(launch.message("spec")) };
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    const unreadable = error.message;
    return { kind: "launch", term, spec: decodeReportedSpec(launch), unreadable };
  }
}

function orUnknown(wire: WireMessage, field: string): NodeReserved | undefined {
  try {
    return wire.as(field, readReserved);
  } catch {
    return undefined;
  }
}

/** Throws WireError, which contains no key. */
export function decodeKeyRing(wire: WireMessage): KeyRing {
  const ring = readKeyRing({
    version: wire.integer("version"),
    keys: wire.texts("keys"),
    step: wire.optional("step", (field) => wire.text(field)),
  });
  if (ring) return ring;
  throw new WireError(`${wire.name} is not a key ring`);
}

function encodeNodeInfo(node: NodeInfo): object {
  const publicAddresses = node.publicAddresses && { all: node.publicAddresses };
  return { ...node, attributes: toPairs(node.attributes), publicAddresses };
}

/** Throws WireError. */
function decodeNodeInfo(wire: WireMessage): NodeInfo {
  return {
    name: wire.filled("name"),
    address: wire.filled("address"),
    resources: decodeResources(wire.message("resources")),
    attributes: wire.pairs("attributes"),
    voter: wire.flag("voter"),
    version: wire.text("version"),
    reserved: decodePortions(wire, "reserved"),
    unhealthy: wire.optional("unhealthy", (field) => wire.text(field)),
    startedAtMs: wire.optional("startedAtMs", (field) => wire.amount(field)),
    platform: wire.optional("platform", (field) => wire.text(field)),
    isolation: wire.optional("isolation", (field) => wire.text(field)),
    ownPorts: decodeOwnPorts(wire),
    publicAddresses: wire.optional("publicAddresses", (field) => wire.message(field).texts("all")),
    ...decodeCertificateEnds(wire),
  };
}

function decodeCertificateEnds(wire: WireMessage): Pick<NodeInfo, "certificateEnds"> {
  if (!wire.has("certificateEnds")) return {};
  const ends = wire.message("certificateEnds");
  return {
    certificateEnds: { nodeMs: ends.amount("nodeMs"), authorityMs: ends.amount("authorityMs") },
  };
}

function decodeOwnPorts(wire: WireMessage): NodeInfo["ownPorts"] {
  const ports = wire.as("ownPorts", (value) => (Array.isArray(value) ? value.map(Number) : []));
  return ports.length === 0 ? undefined : ports;
}

function decodeResources(wire: WireMessage): Resources {
  return {
    cpus: wire.amount("cpus"),
    memMiB: wire.amount("memMiB"),
    diskMiB: wire.amount("diskMiB"),
    gpus: wire.amount("gpus"),
    ports: wire
      .messages("ports")
      .map((range) => ({ begin: range.port("begin"), end: range.port("end") })),
    sets: wire.as("sets", (value) => readSets(value, "sets")),
  };
}
