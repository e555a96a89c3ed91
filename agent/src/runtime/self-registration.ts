import type { Catalog, CatalogEntry } from "../ports/catalog";
import type { Clock, Timer } from "../ports/clock";
import type { Log } from "../ports/log";

/**
 * How often Consul checks the agent. DNS must drop a dead master at once, and each voter may become
 * the master. On other nodes so many checks would be a tenth of an idle node's work.
 */
const checkIntervalMs = { voter: 1000, other: 5000 };
const retryMs = 1000;
/** A catalog that lost the entry gets it back within this time. */
const auditIntervalMs = 15_000;

export interface SelfRegistrationOptions {
  readonly node: string;
  readonly address: string;
  readonly apiPort: number;
  readonly version: string;
}

/**
 * Registers the agent in the catalog as service `covey` with tags `voter` and `master`: DNS finds
 * the API by it.
 */
export class SelfRegistration {
  /** Has the node's name, as nodes may share one external Consul agent. */
  private readonly entryId: string;
  private isMaster = false;
  private isVoter = false;
  private busy = false;
  private mustRegister = true;
  private auditDue = true;
  private checksCatalog = false;
  private timer: Timer | undefined;
  private stopped = false;
  private warned = false;

  constructor(
    private readonly world: { clock: Clock; catalog: Catalog; log: Log },
    private readonly options: SelfRegistrationOptions,
  ) {
    this.entryId = `covey-agent-${options.node}`;
  }

  start(): void {
    this.wake();
  }

  actAsMaster(isMaster: boolean): void {
    if (this.isMaster === isMaster) return;
    this.isMaster = isMaster;
    this.mustRegister = true;
    this.wake();
  }

  actAsVoter(isVoter: boolean): void {
    if (this.isVoter === isVoter) return;
    this.isVoter = isVoter;
    this.mustRegister = true;
    this.wake();
  }

  /** The master may have declared this node dead, and removed its entry from the catalog. */
  returned(): void {
    this.checksCatalog = true;
    this.audit();
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  async withdraw(): Promise<void> {
    this.stop();
    await this.world.catalog.deregister(this.entryId);
  }

  /** Checks now whether the catalog still has the entry. */
  private audit(): void {
    this.auditDue = true;
    this.wake();
  }

  private wake(): void {
    if (this.stopped || this.busy) return;
    this.timer?.cancel();
    this.busy = true;
    void this.reconcile().finally(() => {
      this.busy = false;
      if (this.stopped) return;
      const delayMs = this.mustRegister || this.auditDue ? retryMs : auditIntervalMs;
      this.timer = this.world.clock.after(delayMs, () => this.audit());
    });
  }

  private async reconcile(): Promise<void> {
    try {
      if (this.auditDue) {
        this.auditDue = false;
        const { catalog } = this.world;
        const own = this.checksCatalog ? catalog.listEntered() : catalog.listOwn();
        // Cleared before the answer, because the node may return meanwhile.
        this.checksCatalog = false;
        if (!(await own).includes(this.entryId)) this.mustRegister = true;
      }
      while (this.mustRegister && !this.stopped) {
        this.mustRegister = false;
        await this.world.catalog.register(this.entry());
      }
      this.warned = false;
    } catch (error) {
      this.mustRegister = true;
      if (!this.warned)
        this.world.log.warn("cannot register in the catalog", { error: String(error) });
      this.warned = true;
    }
  }

  private entry(): CatalogEntry {
    const { address, apiPort, version } = this.options;
    return {
      id: this.entryId,
      service: "covey",
      address,
      port: apiPort,
      tags: [...(this.isVoter ? ["voter"] : []), ...(this.isMaster ? ["master"] : [])],
      meta: { version },
      check: { kind: "tcp", intervalMs: checkIntervalMs[this.isVoter ? "voter" : "other"] },
    };
  }
}
