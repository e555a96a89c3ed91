import { isNodeSubnet } from "../../model/node/cluster-network";
import { type Announcement, type Stage, stages } from "../../model/node/encryption";
import { isIpv4 } from "../../model/node/packet-rules";
import { wireguard } from "../../model/node/wireguard";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";
import type { KeyPair } from "../../ports/wireguard";

/** The next agent sets the machine from this before it starts a task, also after a boot. */
export interface Stored {
  readonly stage: Stage;
  /** `secrets` names the cluster's secrets at the time when the keys were made. */
  readonly keys: KeyPair & { readonly secrets: string };
  /** The node was installed with encryption, so it takes no task before that works. */
  readonly isNew: boolean;
  readonly peers: Readonly<Record<string, Announcement>>;
}

/**
 * undefined: the node has no encryption.
 * @param hasDevice the machine has this node's device, so a missing file was lost
 */
export function readStored(
  disk: Disk,
  log: Log,
  hasDevice: boolean,
): Stored | "damaged" | undefined {
  try {
    const found = (disk.read(wireguard.file) ?? undefined) as Stored | undefined;
    if (found === undefined ? !hasDevice : isStored(found)) return found;
  } catch {
    // The node recovers by itself, so the remedy in the disk's error would mislead.
  }
  log.warn("the encryption's file is missing or unreadable: making new keys");
  return "damaged";
}

function isStored({ stage, keys, peers }: Stored): boolean {
  const hasKeys = [keys.privateKey, keys.publicKey].every(isKey);
  return stages.includes(stage) && hasKeys && Object.values(peers).every(isAnnouncement);
}

/** These values come from other nodes, and become the input of `wg`, `ip` and `nft`. */
export function isAnnouncement(said: Announcement): boolean {
  const { address, stage, publicKey, mtu, sshPort, network } = said;
  const isWithin = (value: number | undefined, least: number, most: number): boolean =>
    value === undefined || (Number.isInteger(value) && least <= value && value <= most);
  return (
    isIpv4(address) &&
    stages.includes(stage) &&
    (publicKey === undefined || isKey(publicKey)) &&
    isWithin(mtu, wireguard.mtu.least, wireguard.mtu.most) &&
    isWithin(sshPort, 1, 65_535) &&
    (network === undefined || isNodeSubnet(network))
  );
}

function isKey(text: string): boolean {
  return /^[A-Za-z\d+/]{43}=$/.test(text);
}
