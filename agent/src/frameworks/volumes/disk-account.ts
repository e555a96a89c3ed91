import { Semaphore } from "../../model/semaphore";
import { portion } from "../../model/sharing/portion";
import { reservingCopies } from "../../model/volume/record";
import { volumesRole } from "../../model/volume/volume";
import type { Candidate } from "../kit/placement";
import type { Registry } from "./registry";

/** Tells these reservations from those that an operator has made for a role of the same name. */
const principal = "covey.volumes";
const reservations = [{ kind: "dynamic", role: volumesRole, principal }] as const;

/**
 * Keeps one dynamic reservation on each node, as large as the copies that it has. So Mesos' frameworks and
 * volumes share one account of the disk.
 */
export class DiskAccount {
  private readonly turn = new Semaphore(1);

  constructor(private readonly registry: Registry) {}

  /** Throws ControlError if the node has too little free disk. */
  settle(node: string): Promise<void> {
    return this.turn.run(async () => {
      const lackMiB = this.lacks().get(node) ?? 0;
      if (lackMiB === 0 || (lackMiB < 0 && this.registry.hasUnread)) return;
      const portions = [portion({ reservations, diskMiB: Math.abs(lackMiB) })];
      await this.registry.master.reserve(node, {
        kind: lackMiB > 0 ? "reserve" : "unreserve",
        portions,
      });
    });
  }

  /** By node: how much more must be reserved. Negative: too much is. */
  lacks(): Map<string, number> {
    const { volumes, host } = this.registry;
    const lacks = new Map<string, number>();
    const add = (node: string, mib: number): void =>
      void lacks.set(node, (lacks.get(node) ?? 0) + mib);
    for (const { states } of volumes.values())
      for (const { node, sizeMiB } of states.flatMap(reservingCopies)) add(node, sizeMiB);
    for (const { node, portions } of Object.values(host.desired().reserved ?? {}))
      for (const one of portions)
        if (one.reservations[0]?.principal === principal) add(node, -one.diskMiB);
    return lacks;
  }

  /** The nodes that take tasks, with what nobody has taken or reserved. */
  free(): Omit<Candidate, "nextPort">[] {
    const lacks = this.lacks();
    return this.registry.host.supply().nodes.map(({ node, attributes, portions }) => {
      const open = portions.find((one) => one.reservations.length === 0) ?? portion({});
      return {
        node,
        attributes,
        free: { ...open, diskMiB: open.diskMiB - (lacks.get(node) ?? 0) },
      };
    });
  }
}
