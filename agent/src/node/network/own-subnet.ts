import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import { clusterNetwork, isNodeSubnet } from "../../model/node/cluster-network";
import type { NodeSubnet, SubnetClaim } from "../../model/node/cluster-network";
import type { Tunnel } from "../../model/node/encryption";
import { type Clock, sleep } from "../../ports/clock";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";

const retry = { firstMs: 250, maxMs: 5000 };
/** After a restore, the master may lack the node's record. */
const confirmEveryMs = 300_000;

export interface SubnetWorld {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
  /** Asks the master. Rejects with the reason. */
  readonly claim: (claim: SubnetClaim) => Promise<string>;
  readonly tunnel: () => Tunnel;
}

interface Stored extends NodeSubnet {
  /** All living peers have routed it. */
  readonly isRouted: boolean;
}

/**
 * The node's subnet. The master gives it, the node stores it, and the tunnel's announcement tells
 * the peers. It never expires, so the node needs no master to keep it.
 */
export class OwnSubnet {
  private stored: Stored | undefined;
  private isAsking = false;
  private confirmedAtMs = -Infinity;
  private failures = 0;
  private refusal = "it has not answered yet";

  constructor(
    private readonly world: SubnetWorld,
    private readonly changed: () => void,
  ) {
    this.stored = this.read();
  }

  get current(): NodeSubnet | undefined {
    if (!this.stored) return undefined;
    const { range, subnet, rank } = this.stored;
    return { range, subnet, rank };
  }

  /** Why no new task may get an address yet. undefined: it may. */
  get obstacle(): string | undefined {
    const { isReady, untold } = this.world.tunnel();
    if (this.stored?.isRouted && this.rivalRank() === undefined) return undefined;
    if (!isReady) return "it waits for the encrypted network; 'covey status' shows for which nodes";
    if (!this.stored || this.rivalRank() !== undefined)
      return `it waits for a subnet from the master (${this.refusal})`;
    return `it waits until ${untold.join(", ") || "its tunnel"} has taken its subnet; 'covey doctor' tests the ports between the nodes`;
  }

  /** @param range undefined: the node only keeps the subnet that it has */
  follow(range: string | undefined): void {
    const { own, isReady, untold } = this.world.tunnel();
    const { stored } = this;
    const isTold = own.network?.subnet === stored?.subnet && isReady && untold.length === 0;
    if (stored && !stored.isRouted && isTold) this.keep({ ...stored, isRouted: true });
    if (range !== undefined && isReady && this.mustAsk()) void this.ask(range);
  }

  private mustAsk(): boolean {
    const isOld = this.world.clock.nowMs() >= this.confirmedAtMs + confirmEveryMs;
    return !this.isAsking && (isOld || this.rivalRank() !== undefined);
  }

  /** Throws if the disk fails. */
  giveUp(): void {
    this.world.disk.write(clusterNetwork.file, null);
    this.stored = undefined;
  }

  /** The rank of a peer that announces this node's subnet, and may have it. */
  private rivalRank(): number | undefined {
    const { subnet, rank = 0 } = this.stored ?? {};
    const ranks = Object.values(this.world.tunnel().peers).flatMap(({ network }) =>
      network && network.subnet === subnet && network.rank >= rank ? [network.rank] : [],
    );
    return ranks.length === 0 ? undefined : Math.max(...ranks);
  }

  private async ask(range: string): Promise<void> {
    const { clock, log } = this.world;
    this.isAsking = true;
    try {
      // A rival that appears during the call may have a later answer of the master.
      const rival = this.rivalRank();
      this.take(range, await this.world.claim({ range, has: this.stored?.subnet }), rival);
      this.confirmedAtMs = clock.nowMs();
      this.failures = 0;
    } catch (error) {
      this.refusal = errorMessage(error);
      log.debug("the master gives no subnet", { why: this.refusal });
      await sleep(clock, backOffMs(retry, this.failures++));
    }
    this.isAsking = false;
    this.changed();
  }

  private take(range: string, subnet: string, rival: number | undefined): void {
    const isSame = subnet === this.stored?.subnet && range === this.stored.range;
    if (isSame && rival === undefined) return;
    const rank = Math.max(Math.floor(this.world.clock.wallMs()), (rival ?? 0) + 1);
    const next = { range, subnet, rank, isRouted: false };
    if (!isNodeSubnet(next)) throw new Error(`'${subnet}' is no subnet of ${range}`);
    // The removal of the node finds its rules by this file, so it comes first.
    this.world.disk.write(clusterNetwork.file, next);
    this.stored = next;
    this.world.log.info("the node has its subnet of the cluster network", { subnet });
  }

  /** If the write fails, the next agent only waits for the peers again. */
  private keep(next: Stored): void {
    this.stored = next;
    try {
      this.world.disk.write(clusterNetwork.file, next);
    } catch (error) {
      this.world.log.warn("cannot write the network's file", { why: errorMessage(error) });
    }
  }

  private read(): Stored | undefined {
    try {
      const found = (this.world.disk.read(clusterNetwork.file) ?? undefined) as Stored | undefined;
      if (found === undefined || isNodeSubnet(found)) return found;
    } catch {
      // The master knows the subnet, so the remedy in the disk's error would mislead.
    }
    this.world.log.warn("the network's file is unreadable: asking the master for the subnet");
    return undefined;
  }
}
