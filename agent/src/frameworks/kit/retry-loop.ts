import type { FrameworkHost } from "../../ports/framework";
import { logIfUnexpected } from "./unexpected";

export interface RetriedWork {
  /** For the log: `removing retired services`. */
  readonly name: string;
  readonly pauseMs: number;
  attempt(): Promise<void>;
  /** Whether work is left although no attempt has failed. Absent: one success is enough. */
  isLeft?(): boolean;
}

/** Repeats work after a pause, while it fails or some is left. It ends with the term. */
export class RetryLoop {
  /** From the beginning of a pause to the end of the attempt after it. */
  private isPlanned = false;
  private hasFailed = false;

  constructor(
    private readonly host: Pick<FrameworkHost, "after" | "log">,
    private readonly work: RetriedWork,
  ) {}

  /** Makes an attempt at once, even beside another. */
  now(): void {
    void this.attempt().then(() => this.soon());
  }

  /** Plans an attempt, unless one is planned or none is needed. */
  soon(): void {
    if (this.isPlanned || !(this.hasFailed || this.work.isLeft?.())) return;
    this.isPlanned = true;
    this.host.after(this.work.pauseMs, () => {
      this.hasFailed = false;
      void this.attempt().then(() => {
        this.isPlanned = false;
        this.soon();
      });
    });
  }

  private async attempt(): Promise<void> {
    try {
      await this.work.attempt();
    } catch (error) {
      this.hasFailed = true;
      logIfUnexpected(this.host, this.work.name, error);
    }
  }
}
