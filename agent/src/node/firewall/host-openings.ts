import { backOffMs } from "../../model/back-off";
import { errorMessage } from "../../model/error-message";
import type { Openings } from "../../model/node/host-firewall";
import { isIpv4 } from "../../model/node/packet-rules";
import type { Clock } from "../../ports/clock";
import type { HostFirewall } from "../../ports/firewall";
import type { FirewallFacts } from "./rules";

/** Finds changes that leave no trace in the firewall's revision. */
const compareEveryMs = 300_000;
const retry = { firstMs: 2000, maxMs: 60_000 };

interface Terms extends Pick<Openings, "address" | "apiPort"> {
  /** Never opened to all, even if a task calls the same port public. */
  readonly ownPorts: readonly number[];
}

/** Keeps the machine's own firewall open for the node's peers, containers and public ports. */
export class HostOpenings {
  private wanted: Openings | undefined;
  private tried = { state: "", holdsUntilMs: 0 };
  private failures = 0;
  private fault: string | undefined;
  private last: Promise<unknown> = Promise.resolve();

  constructor(
    private readonly clock: Clock,
    private readonly host: HostFirewall,
    private readonly terms: Terms,
  ) {}

  /**
   * Starts no program while facts and firewall stay the same.
   * @returns why the firewall is not as the facts demand; undefined: it is
   */
  async follow({ nodes, taskBridges, ports }: FirewallFacts): Promise<string | undefined> {
    const { address, apiPort, ownPorts } = this.terms;
    this.wanted = {
      address,
      apiPort,
      nodes: nodes.filter((node) => node !== address && isIpv4(node)),
      bridges: taskBridges,
      ports: ports.open.filter((port) => !ownPorts.includes(port)),
    };
    await (this.last = this.last.then(() => this.open()));
    return this.fault;
  }

  /** The rules stay. */
  stop(): void {
    this.wanted = undefined;
  }

  private async open(): Promise<void> {
    const { clock, host, wanted } = this;
    if (!wanted) return;
    // Read first, so that no change during the run is missed. An own change costs one more listing.
    const state = JSON.stringify([wanted, host.revision()]);
    if (state === this.tried.state && clock.nowMs() < this.tried.holdsUntilMs) return;
    try {
      await host.open(wanted);
      this.failures = 0;
      this.fault = undefined;
      this.tried = { state, holdsUntilMs: clock.nowMs() + compareEveryMs };
    } catch (error) {
      this.fault = `the machine's own firewall cannot be opened: ${errorMessage(error)}. Repair it there, or set 'prepare: false' on the node`;
      this.tried = { state, holdsUntilMs: clock.nowMs() + backOffMs(retry, this.failures++) };
    }
  }
}
