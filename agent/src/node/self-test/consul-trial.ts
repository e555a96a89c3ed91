import { errorMessage } from "../../model/error-message";
import type { NodeCheckResult } from "../../model/node/self-test";

const check = "store";

/** Tries Covey's assumptions about Consul when a deploy first asks, and whenever `covey doctor` does. */
export class ConsulTrial {
  results: readonly NodeCheckResult[] = [];

  /** `attempt`: resolves to the assumption that fails, or to undefined. It rejects without a verdict. */
  constructor(private readonly attempt: () => Promise<string | undefined>) {}

  /** Never rejects. */
  async run(always: boolean): Promise<void> {
    if (!always && this.results.some(({ status }) => status !== "skipped")) return;
    try {
      // Consul may have elected another leader in the middle of the first attempt.
      const failed = (await this.attempt()) && (await this.attempt());
      this.results = [failed === undefined ? passed : failure(failed)];
    } catch (error) {
      this.results = [{ check, status: "skipped", message: errorMessage(error) }];
    }
  }
}

const passed: NodeCheckResult = {
  check,
  status: "ok",
  message: "Consul's transactions, indexes, waiting reads and DNS work as Covey expects",
};

function failure(assumption: string): NodeCheckResult {
  const message = `Covey relies on it that ${assumption}, and with this Consul that is not so: check Consul's own settings, or use a version that docs/start/platforms.md names`;
  return { check, status: "error", message };
}
