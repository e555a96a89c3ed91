import type { MemberUpdate, MembershipMessage, MeshPath } from "../../model/mesh/mesh-message";
import { updateBytes } from "../../model/mesh/packet-format";
import { dataBytes } from "../../model/mesh/wire";

/**
 * Bytes of updates that fit into one datagram of 1400 bytes. At their longest, envelope, sender,
 * one message without updates and the master record take the other 540.
 */
export const updateBudgetBytes = 860;

/**
 * Bytes of updates in one `state` over a stream, whose frame holds 1 MiB: 5000 members with usual
 * names.
 */
const streamBudgetBytes = 900_000;

export function messageUpdateBytes(message: MembershipMessage | undefined): number {
  if (message?.kind === "join") return updateBytes(message.update) + dataBytes(message.digest);
  if (message?.kind !== "state") return 0;
  const digestBytes = message.digest ? dataBytes(message.digest) : 0;
  return message.updates.reduce((sum, update) => sum + updateBytes(update), digestBytes);
}

/**
 * The updates in as few groups as fit into one packet each; at least one group, which may be empty.
 */
export function splitByBudget(
  updates: readonly MemberUpdate[],
  over: MeshPath = "datagram",
): MemberUpdate[][] {
  const budgetBytes = over === "stream" ? streamBudgetBytes : updateBudgetBytes;
  let group: MemberUpdate[] = [];
  const groups = [group];
  let used = 0;
  for (const update of updates) {
    const bytes = updateBytes(update);
    if (used + bytes > budgetBytes && group.length > 0) {
      group = [];
      groups.push(group);
      used = 0;
    }
    group.push(update);
    used += bytes;
  }
  return groups;
}
