import { readStored } from "../../model/definition/read";
import { readSets } from "../../model/sharing/item-set";
import { readPortions } from "../../model/sharing/portion";
import { withoutProvision } from "../../model/task/provision";
import type { TaskPort, TaskRecord, TaskSpec, TaskStatus } from "../../model/task/task";
import { protocols, taskReasons, taskStates, templateFields } from "../../model/task/task";
import { encodeDefined, messagesOf } from "./defined-message";
import { message, type Messages } from "./message-declaration";
import { toPairs, type WireMessage } from "./wire";

/**
 * The messages for a task, its container and its provision. The rules for changes are those of
 * `linkDescriptor`.
 */
export function taskMessages(): Messages {
  return {
    TaskRecord: message({ spec: ["TaskSpec", 1], status: ["TaskStatus", 2] }),
    ...messagesOf("TaskSpec", templateFields, {
      id: ["string", 1],
      framework: ["string", 2],
      labels: ["Pair", 6, "repeated"],
      ports: ["TaskPort", 9, "repeated"],
      catalogName: ["string", 13, "optional"],
      role: ["string", 30, "optional"],
      diskMiB: ["double", 31, "optional"],
      portions: ["Portion", 33, "repeated"],
      name: ["string", 35, "optional"],
      sets: ["ItemSet", 36, "repeated"],
    }),
    /** A separate message, because an absent command and an empty one differ. */
    Command: message({ words: ["string", 1, "repeated"] }),
    TaskPort: message({
      name: ["string", 1],
      containerPort: ["uint32", 2],
      hostPort: ["uint32", 3],
      protocol: ["string", 4],
      public: ["bool", 5, "optional"],
      outside: ["bool", 6, "optional"],
      front: ["uint32", 7, "optional"],
    }),
    TaskStatus: message({
      taskId: ["string", 1],
      state: ["string", 2],
      reason: ["string", 3, "optional"],
      message: ["string", 4],
      healthy: ["bool", 5, "optional"],
      node: ["string", 6],
      containerId: ["string", 7, "optional"],
      exitCode: ["sint32", 8, "optional"],
      atMs: ["double", 9],
      uuid: ["string", 10],
      address: ["string", 11, "optional"],
    }),
  };
}

export function encodeTaskSpec(spec: TaskSpec): object {
  return { ...encodeDefined(templateFields, spec), labels: toPairs(spec.labels) };
}

/** A task as its agent reports it. */
export function encodeReportedSpec(spec: TaskSpec): object {
  return encodeTaskSpec(withoutProvision(spec));
}

/** Throws WireError. */
export function decodeTaskSpec(wire: WireMessage): TaskSpec {
  return {
    // These come first, because V8 is slow to add fields to an object that begins as a copy.
    id: wire.filled("id"),
    framework: wire.filled("framework"),
    ...wire.all((value, reading) => readStored(templateFields, value, "", reading)),
    image: wire.filled("image"),
    name: wire.optional("name", (field) => wire.text(field)),
    role: wire.optional("role", (field) => wire.text(field)),
    labels: wire.pairs("labels"),
    diskMiB: wire.optional("diskMiB", (field) => wire.amount(field)),
    ports: wire.messages("ports").map(decodeTaskPort),
    catalogName: wire.optional("catalogName", (field) => wire.text(field)),
    portions: decodePortions(wire, "portions"),
    sets: decodeSets(wire),
  };
}

function decodeSets(wire: WireMessage): TaskSpec["sets"] {
  const sets = wire.as("sets", (value) => readSets(value ?? [], "sets"));
  return sets.length === 0 ? undefined : sets;
}

/** No portions become undefined. Throws WireError. */
export function decodePortions(wire: WireMessage, field: string): TaskSpec["portions"] {
  const portions = wire.as(field, (value) => readPortions(value ?? [], field));
  return portions.length === 0 ? undefined : portions;
}

/** The model and the message have the same fields. */
export function encodeTaskStatus(status: TaskStatus): object {
  return status;
}

/** Throws WireError. */
export function decodeTaskStatus(wire: WireMessage): TaskStatus {
  // An unknown reason of a newer agent is no cause to refuse the status, because its state and
  // message are clear.
  const said = wire.optional("reason", (field) => wire.text(field));
  return {
    taskId: wire.filled("taskId"),
    state: wire.oneOf("state", taskStates),
    reason: taskReasons.find((reason) => reason === said),
    message: wire.text("message"),
    healthy: wire.optional("healthy", (field) => wire.flag(field)),
    node: wire.filled("node"),
    containerId: wire.optional("containerId", (field) => wire.text(field)),
    exitCode: wire.optional("exitCode", (field) => wire.integer(field)),
    atMs: wire.amount("atMs"),
    uuid: wire.text("uuid"),
    ...(wire.has("address") && { address: wire.text("address") }),
  };
}

export function encodeTaskRecord(record: TaskRecord): object {
  return { spec: encodeReportedSpec(record.spec), status: encodeTaskStatus(record.status) };
}

/** The specification of a task that an agent already has, whoever launched it. Throws WireError. */
export function decodeReportedSpec(wire: WireMessage): TaskSpec {
  return decodeTaskSpec(wire.message("spec", true));
}

/** Throws WireError. */
export function decodeTaskRecord(wire: WireMessage): TaskRecord {
  return {
    spec: decodeReportedSpec(wire),
    status: decodeTaskStatus(wire.message("status")),
  };
}

function decodeTaskPort(wire: WireMessage): TaskPort {
  return {
    name: wire.text("name"),
    containerPort: wire.port("containerPort"),
    hostPort: wire.port("hostPort"),
    protocol: wire.oneOf("protocol", protocols),
    ...(wire.has("public") && { public: wire.flag("public") }),
    ...(wire.has("outside") && wire.flag("outside") && { outside: true }),
    ...(wire.has("front") && { front: wire.port("front") }),
  };
}
