import { isOlder } from "../../../model/node/version-order";
import type { FrameworkHost } from "../../../ports/framework";
import { readTexts } from "../../kit/record-reader";
import { RetryLoop } from "../../kit/retry-loop";
import { tolerate } from "../../kit/unexpected";
import type { History } from "./history";
import type { SpecWriter } from "./spec-writer";

type Host = Pick<FrameworkHost, "records" | "clock" | "after" | "log" | "desired" | "agents">;

/** The record which says that no service is left to mark. */
const doneKey = "host-variable";
const againMs = 1000;
const work = "marking the services of 0.1.0";

/**
 * Version 0.1.0 gave the variable `HOST` to every container, and later versions give it only on the
 * node's network. This class marks the services that 0.1.0 stored, so that they keep it. They are
 * the ones without a history, which every later version writes.
 */
export class HostVariable {
  private marking: Promise<void> | undefined;

  constructor(
    private readonly host: Host,
    private readonly history: History,
    private readonly specs: SpecWriter,
  ) {
    new RetryLoop(host, { name: work, pauseMs: againMs, attempt: () => this.attempt() }).now();
  }

  /**
   * Await it before a service is changed, which begins its history. It never rejects, because
   * services can be deployed where Consul's policy forbids records.
   */
  async marked(): Promise<void> {
    await this.attempt().catch(tolerate(this.host, work));
  }

  private attempt(): Promise<void> {
    this.marking ??= this.mark().catch((error: unknown) => {
      this.marking = undefined;
      throw error;
    });
    return this.marking;
  }

  private async mark(): Promise<void> {
    const { host } = this;
    if ((await readTexts(host, doneKey)).size > 0) return;
    for (const { name, network, keepsHost } of Object.values(host.desired().services))
      if (network === "bridge" && !keepsHost && (await this.history.isEmpty(name)))
        await this.specs.add(name, (stored) => ({ ...stored, keepsHost: true }));
    // An older agent may become the master, and store services without the mark.
    if ([...(host.agents?.().values() ?? [])].some((one) => isOlder(one, "0.3.0"))) return;
    // If the record is lost, the next master looks again.
    void host.records.write(new Map([[doneKey, "marked"]])).catch(tolerate(host, work));
  }
}
