import {
  type BackupStatus,
  isRestoring,
  itemOf,
  putItem,
  statusFields,
} from "../../model/backup/backup";
import { readStored } from "../../model/definition/read";
import { errorMessage } from "../../model/error-message";
import { ControlError } from "../../ports/control";
import type { FrameworkHost } from "../../ports/framework";

/** undefined: the store has never been backed up. A damaged value begins a new line, which prunes nothing. */
export function statusOf(host: Pick<FrameworkHost, "desired">): BackupStatus | undefined {
  try {
    return readStored(statusFields, itemOf(host.desired(), "status"));
  } catch {
    return undefined;
  }
}

/** The status, which is stored first if there is none. Throws ControlError if nothing may be changed now. */
export async function readyStatus(host: FrameworkHost): Promise<BackupStatus> {
  await host.settled();
  if (isRestoring(host.desired()))
    throw new ControlError("recovering", "a restore is being written: ask again in a moment");
  const stored = statusOf(host);
  if (stored) return stored;
  const status = { line: host.random.hex(8), paused: [] };
  await host.commit([putItem("status", status)]);
  return status;
}

/** Turns the fault of a disk or of another node into an answer. */
export async function orRefusal<T>(what: string, work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (error instanceof ControlError) throw error;
    throw new ControlError("conflict", `${what}: ${errorMessage(error)}`);
  }
}
