import { createHash } from "node:crypto";
import type { ChangeKind } from "../../../model/sharing/reservations";
import type { MasterControl } from "../../../ports/control";
import type { FrameworkOperation } from "../../../ports/control/frameworks";
import { toOperationStatus } from "../operations";
import type { Page } from "./get-tasks";

const types: Readonly<Record<ChangeKind, string>> = {
  reserve: "RESERVE",
  unreserve: "UNRESERVE",
  create: "CREATE",
  destroy: "DESTROY",
  grow: "GROW_VOLUME",
  shrink: "SHRINK_VOLUME",
};

export function operationsOf(master: MasterControl, { offset, limit }: Page): object {
  return {
    operations: master
      .operations()
      .slice(offset, offset + limit)
      .map(operationOf),
  };
}

function operationOf({ framework, outcome }: FrameworkOperation): object {
  const { id, node, change } = outcome;
  return {
    framework_id: { value: framework },
    ...(node !== "" && { agent_id: { value: node } }),
    info: { type: types[change], id: { value: id } },
    latest_status: toOperationStatus(outcome),
    uuid: { value: uuidOf(framework, id) },
  };
}

/** Mesos requires a uuid for each operation; this one is always the same for an operation. */
function uuidOf(framework: string, id: string): string {
  const digest = createHash("sha256").update(`${framework}\n${id}`).digest();
  return digest.subarray(0, 16).toString("base64");
}
