import { backOffMs } from "../../model/back-off";
import { auditReportsSchema } from "../../contract/audit";
import { errorMessage } from "../../model/error-message";
import { type Clock, type Timer, withinMs, sleep } from "../../ports/clock";
import { type AuditReport, byCluster, shortened } from "../../ports/control/watch";
import type { Disk } from "../../ports/disk";
import type { Log } from "../../ports/log";
import { type KeepReport, newReportKey } from "./audited";

const file = "audit-outbox";
/** A master or a store that hangs delays an urgent command by this time at most. */
const patienceMs = 1000;
const retries = { firstMs: 500, maxMs: 10_000 };
const reportsPerDelivery = 100;
export const outboxLimit = 10_000;

interface World {
  readonly node: () => string;
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
  /** Resolves when the master has stored the reports. */
  readonly deliver: (reports: readonly AuditReport[]) => Promise<void>;
}

/** Keeps the reports that no master can store yet on this node's disk, and delivers them later. */
export class AuditOutbox {
  private readonly waiting: Map<string | undefined, AuditReport>;
  private saving: Promise<void> | undefined;
  /** Set from the first waiting report until the last is delivered. */
  private timer: Timer | undefined;
  private isOver = false;

  constructor(private readonly world: World) {
    this.waiting = new Map(this.load().map((report) => [report.key, report]));
    this.deliverLater(0);
  }

  readonly keep: KeepReport = async (given) => {
    const { clock, deliver } = this.world;
    const report = shortened(given);
    const earlier = this.waiting.get(report.key);
    const atMs = earlier?.atMs ?? clock.wallMs();
    const delivery = { isDone: false };
    if (!earlier) {
      const delivered = deliver([report]).then(() => (delivery.isDone = true));
      await withinMs(clock, patienceMs, delivered);
    }
    if (delivery.isDone) return;
    if (earlier || this.waiting.size < outboxLimit)
      this.waiting.set(report.key, { ...report, atMs });
    else this.overflow(report);
    if (!this.timer) this.deliverLater(0);
    await this.save();
  };

  stop(): void {
    this.isOver = true;
    this.timer?.cancel();
  }

  private overflow({ text, by, outcome }: AuditReport): void {
    const { log, clock, node } = this.world;
    log.error("an entry is missing from the audit log", { text, by, outcome });
    if (this.waiting.size > outboxLimit) return;
    const key = newReportKey();
    this.waiting.set(key, {
      ...byCluster,
      key,
      atMs: clock.wallMs(),
      kind: "node",
      name: node(),
      text: `${outboxLimit} entries waited on node '${node()}': later ones are only in its agent's log`,
      outcome: "done",
    });
  }

  private deliverLater(attempt: number): void {
    this.timer = undefined;
    if (this.waiting.size === 0 || this.isOver) return;
    this.timer = this.world.clock.after(backOffMs(retries, attempt), () => {
      this.deliverSome().then(
        () => this.deliverLater(0),
        () => this.deliverLater(attempt + 1),
      );
    });
  }

  private async deliverSome(): Promise<void> {
    const reports = [...this.waiting.values()].slice(0, reportsPerDelivery);
    await this.world.deliver(reports);
    for (const report of reports)
      if (this.waiting.get(report.key) === report) this.waiting.delete(report.key);
    await this.save();
  }

  /** Reports that fail together share a write. A full disk must not stop the command that mends it. */
  private save(): Promise<void> {
    const { clock, disk, log } = this.world;
    this.saving ??= sleep(clock, 0)
      .then(() => {
        this.saving = undefined;
        return disk.writeBehind(file, { reports: [...this.waiting.values()] });
      })
      .catch((error: unknown) =>
        log.error("entries of the audit log wait in memory only", { error: errorMessage(error) }),
      );
    return this.saving;
  }

  private load(): AuditReport[] {
    try {
      const found = this.world.disk.read(file);
      return found === undefined ? [] : (auditReportsSchema.parse(found).reports as AuditReport[]);
    } catch (error) {
      const fields = { file, error: errorMessage(error) };
      this.world.log.error("the waiting entries of the audit log cannot be read", fields);
      return [];
    }
  }
}
