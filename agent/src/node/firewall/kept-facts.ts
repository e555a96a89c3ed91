import { isChoice } from "../../model/node/chosen-ports";
import { errorMessage } from "../../model/error-message";
import { firewall } from "../../model/node/firewall";
import type { Disk } from "../../ports/disk";
import type { PacketTable } from "../../ports/firewall";
import type { Log } from "../../ports/log";
import type { FirewallFacts } from "./rules";

export const noFacts: FirewallFacts = {
  nodes: [],
  ports: { open: [], published: [], hosted: [] },
  bridges: [],
  taskBridges: [],
};

interface World {
  readonly disk: Disk;
  readonly log: Log;
}

/** The facts behind the last rules. undefined: the node had no firewall. */
export function readFacts({ disk, log }: World): FirewallFacts | undefined {
  try {
    const found = disk.read(firewall.file) ?? undefined;
    if (found === undefined || isFacts(found)) return found;
    throw new Error("it has another form");
  } catch (error) {
    log.warn("the firewall's file is unreadable: starting without it", {
      error: errorMessage(error),
    });
    return noFacts;
  }
}

/** A full disk must not keep the rules from being set, so a failure is only logged. */
export function keepFacts({ disk, log }: World, facts: FirewallFacts | null): void {
  try {
    disk.write(firewall.file, facts);
  } catch (error) {
    log.warn("cannot write the firewall's file", { error: errorMessage(error) });
  }
}

/**
 * Removes the rules of a firewall that was switched off. Other nodes never call `nft`.
 * @param keepsFacts the openings of the machine's own firewall still follow from them
 */
export async function removeFormerRules(
  world: World,
  table: PacketTable,
  { keepsFacts = false } = {},
): Promise<void> {
  if (readFacts(world) === undefined) return;
  try {
    await table.remove();
    if (keepsFacts) return;
    keepFacts(world, null);
    world.log.info("the firewall is switched off: removed its rules");
  } catch (error) {
    world.log.error("cannot remove the firewall's rules", { error: errorMessage(error) });
  }
}

function isFacts(value: unknown): value is FirewallFacts {
  const { nodes, bridges, taskBridges, ports } = value as Record<keyof FirewallFacts, unknown>;
  const { open, published, hosted, chosen = [] } = (ports ?? {}) as Record<string, unknown>;
  if (!Array.isArray(chosen) || !chosen.every(isChoice)) return false;
  const hold = (type: string, lists: readonly unknown[]): boolean =>
    lists.every((list) => Array.isArray(list) && list.every((one) => typeof one === type));
  return hold("string", [nodes, bridges, taskBridges]) && hold("number", [open, published, hosted]);
}
