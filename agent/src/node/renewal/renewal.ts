import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import { type CertificateEnds, dayMs, nodeCertificateDays } from "../../model/node/tls";
import { type Clock, type Timer, untilRoundMs } from "../../ports/clock";
import type { Log } from "../../ports/log";
import type { Random } from "../../ports/random";
import type { OwnCertificate, RenewedCertificate } from "../../ports/renewal";

/** One long timer would miss a jump of the calendar, and the time in which the machine slept. */
const lookEveryMs = 60_000;
/** The nodes of one deploy would otherwise all ask in the same minute. */
const spreadMs = 7 * dayMs;
const patient = { firstMs: 1000, maxMs: 3_600_000 };
const urgent = { firstMs: 1000, maxMs: 30_000 };

export interface RenewalWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly certificate: OwnCertificate;
  /** The hosts that may have the authority's key, in the order in which to ask them. */
  readonly signers: () => readonly string[];
  /** Called when `ends` has changed. */
  readonly changed: () => void;
}

/** Renews the node's certificate when half of its life is over, and never gives up. */
export class Renewal {
  /** Of the last certificate that all parts of the node have taken, Consul too. */
  ends: CertificateEnds;
  private readonly aheadMs: number;
  private timer: Timer | undefined;
  private failed = 0;
  private stopped = false;

  constructor(private readonly world: RenewalWorld) {
    this.ends = world.certificate.ends();
    this.aheadMs = (nodeCertificateDays / 2) * dayMs - world.random.next() * spreadMs;
  }

  start(): void {
    void this.look().then((pauseMs) => {
      if (!this.stopped) this.timer = this.world.clock.after(pauseMs, () => this.start());
    });
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /** Never rejects; returns the delay until the next look. */
  private async look(): Promise<number> {
    const { certificate, clock, log } = this.world;
    try {
      if (this.isDue(certificate.ends().nodeMs)) await (await this.ask()).use();
      else if (this.failed > 0) await certificate.spread();
      this.failed = 0;
      this.report(certificate.ends());
      return untilRoundMs(clock, lookEveryMs);
    } catch (error) {
      const isUrgent = this.ends.nodeMs - clock.wallMs() < dayMs;
      const againInMs = backOffMs(isUrgent ? urgent : patient, this.failed++);
      log.warn("cannot renew the node's certificate", {
        daysLeft: this.daysUntil(this.ends.nodeMs),
        reason: errorMessage(error),
        againInMs,
      });
      return againInMs;
    }
  }

  private isDue(endsAtMs: number): boolean {
    return endsAtMs - this.world.clock.wallMs() < this.aheadMs;
  }

  /** Takes no certificate that is due at once, so a signer's slow clock cannot shorten a life. */
  private async ask(): Promise<RenewedCertificate> {
    const reasons: string[] = [];
    for (const host of this.world.signers())
      try {
        const renewed = await this.world.certificate.renewAt(host);
        if (!this.isDue(renewed.endsAtMs)) return renewed;
        reasons.push(
          `${host}: what it signs ends in ${this.daysUntil(renewed.endsAtMs)} days, so its clock or this node's is wrong`,
        );
      } catch (error) {
        reasons.push(`${host}: ${errorMessage(error)}`);
      }
    throw new Error(`no voter has signed (${reasons.join("; ")})`);
  }

  private report(ends: CertificateEnds): void {
    if (ends.nodeMs === this.ends.nodeMs && ends.authorityMs === this.ends.authorityMs) return;
    this.ends = ends;
    this.world.log.info("the node has a new certificate", {
      daysLeft: this.daysUntil(ends.nodeMs),
    });
    this.world.changed();
  }

  private daysUntil(atMs: number): number {
    return Math.ceil((atMs - this.world.clock.wallMs()) / dayMs);
  }
}
