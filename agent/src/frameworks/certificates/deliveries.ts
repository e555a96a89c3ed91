import type { Timer } from "../../ports/clock";
import type { FrameworkHost } from "../../ports/framework";

/** The store may be unavailable when a service is to get its secrets. */
const againMs = 10_000;
/**
 * A version with these secrets was rolled back, probably for another reason. Trying it again at once
 * could go on for ever.
 */
const takenBackMs = 3_600_000;

interface Missing {
  readonly needs: string;
  readonly timer: Timer;
}

/** Says that a service lacks its secrets until it has them. */
export class Deliveries {
  private readonly missing = new Map<string, Missing>();
  /** By service: what it had last. */
  private readonly had = new Map<string, string>();

  constructor(
    private readonly host: Pick<FrameworkHost, "after">,
    private readonly changed: (service: string) => void,
  ) {}

  /** `has` and `needs` stand for secrets. */
  compare(service: string, has: string, needs: string): void {
    const pending = this.missing.get(service);
    if (has === needs) this.had.set(service, has);
    if (pending?.needs === needs && has !== needs) return;
    pending?.timer.cancel();
    this.missing.delete(service);
    if (has !== needs)
      this.tellAfter(service, needs, this.had.get(service) === needs ? takenBackMs : 0);
  }

  forget(isWanted: (service: string) => boolean): void {
    for (const [service, { timer }] of this.missing)
      if (!isWanted(service)) {
        timer.cancel();
        this.missing.delete(service);
      }
    for (const service of this.had.keys()) if (!isWanted(service)) this.had.delete(service);
  }

  private tellAfter(service: string, needs: string, pauseMs: number): void {
    const timer = this.host.after(pauseMs, () => {
      this.tellAfter(service, needs, againMs);
      this.changed(service);
    });
    this.missing.set(service, { needs, timer });
  }
}
