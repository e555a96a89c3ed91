/** A run of the test container on the cluster network: what it tries, and what its outcome means. */
import type { MemberRecord } from "../../model/mesh/member";
import {
  clusterNetwork,
  type NetworkView,
  selfTestAddressOf,
} from "../../model/node/cluster-network";
import type { NodeCheckResult } from "../../model/node/self-test";
import { wireguard } from "../../model/node/wireguard";
import type { Clock } from "../../ports/clock";
import type { ProbeFaults, TestedMachine } from "../../ports/self-test";
import { testedName } from "./container-test";
import { apiOf, witnesses } from "./peer-checks";
import type { SelfTestWorld } from "./self-test";

/** A deploy that switches the network on restarts the agents one by one. */
const switchWithinMs = 120_000;
const check = "network";
const { bridge } = clusterNetwork;
/** From version 27 on, Docker itself lets firewalld forward to its bridges (moby/moby#47745). */
const trustTunnel = `firewall-cmd --permanent --zone=trusted --add-interface=${wireguard.device}`;

export interface NetworkTestWorld {
  readonly clock: Clock;
  readonly machine: Pick<TestedMachine, "runContainer" | "askNetworkCall">;
  readonly peers: () => readonly MemberRecord[];
  readonly network: {
    view(): NetworkView | undefined;
    /** Why no task can start on the network. */
    readonly obstacle: string | undefined;
  };
}

/** The second container runs only if the first has, because most faults would fail both. */
export function andNetwork(
  container: SelfTestWorld["container"],
  network: NetworkTest,
): SelfTestWorld["container"] {
  return {
    canTestMore: () => container.canTestMore() || network.canTestMore(),
    async run() {
      const results = await container.run();
      const passed = results.filter(({ status }) => status === "ok").map((one) => one.check);
      return [...results, ...(await network.run(passed))];
    },
  };
}

export class NetworkTest {
  private blockedSinceMs: number | undefined;
  /** The node's subnet at the last test, and whether the node had a peer then. */
  private tried = "";

  constructor(
    private readonly world: NetworkTestWorld,
    private readonly own: { readonly address: string; readonly apiPort: number },
  ) {}

  canTestMore(): boolean {
    return this.tried !== this.reach();
  }

  /** A network that takes no tasks cannot be tried. */
  obstacles(): NodeCheckResult[] {
    const { network, clock } = this.world;
    const obstacle = network.view()?.isEnding === false ? network.obstacle : undefined;
    this.blockedSinceMs =
      obstacle === undefined ? undefined : (this.blockedSinceMs ?? clock.nowMs());
    if (this.blockedSinceMs === undefined) return [];
    const status = clock.nowMs() - this.blockedSinceMs < switchWithinMs ? "skipped" : "error";
    return [
      { check, status, message: `it cannot start tasks on the cluster network: ${obstacle}` },
    ];
  }

  /** @param passed the checks that a container on Docker's bridge has passed */
  async run(passed: readonly string[]): Promise<NodeCheckResult[]> {
    this.tried = this.reach();
    const { subnet, isolation } = this.usable() ?? {};
    if (subnet === undefined) return [];
    if (!passed.includes("start"))
      return [{ check, status: "skipped", message: "it needs a container that starts" }];
    const address = selfTestAddressOf(subnet);
    const inbound = { isClosed: false };
    const outcome = await this.world.machine.runContainer({
      at: { address },
      hasLink: true,
      name: passed.includes("dns") ? testedName : undefined,
      // No isolated task may reach the agent.
      outbound:
        isolation === "enforce" ? [{ address: this.own.address, port: this.own.apiPort }] : [],
      meanwhile: async () => void (inbound.isClosed = await this.isClosedToPeers()),
    });
    const fault =
      outcome.kind === "ran"
        ? faultOf(outcome.faults, { ...inbound, address, isEnforced: isolation === "enforce" })
        : `no container starts on it (${outcome.said})`;
    const message = `a container at ${address} reached a link${this.world.peers().length > 0 ? ", and another machine reached it" : ""}`;
    return [
      fault === undefined
        ? { check, status: "ok", message }
        : { check, status: "error", message: `the cluster network fails: ${fault}` },
    ];
  }

  private usable(): NetworkView | undefined {
    const view = this.world.network.view();
    return view?.isEnding === false && this.world.network.obstacle === undefined ? view : undefined;
  }

  private reach(): string {
    const subnet = this.usable()?.subnet;
    return subnet === undefined ? "" : `${subnet} ${this.world.peers().length > 0}`;
  }

  private async isClosedToPeers(): Promise<boolean> {
    const { peers, machine } = this.world;
    const asked = peers()
      .slice(0, witnesses)
      .map((peer) => machine.askNetworkCall(apiOf(peer)));
    const answers = (await Promise.allSettled(asked)).filter((one) => one.status === "fulfilled");
    return answers.length > 0 && answers.every(({ value }) => value.closed.length > 0);
  }
}

function faultOf(
  { link, dns, outbound }: ProbeFaults,
  { isClosed, isEnforced, address }: { isClosed: boolean; isEnforced: boolean; address: string },
): string | undefined {
  const forwarding = (from: string): string =>
    `let the machine's firewall forward packets from ${from} to ${bridge}`;
  if (link !== undefined)
    return `a container does not reach its link (${link}): ${forwarding(bridge)}, and check that Docker's setting 'icc' is not false`;
  if (dns !== undefined)
    return `a container resolves no name (${dns}): let the machine's firewall accept packets from ${bridge}, as by 'ufw allow in on ${bridge}'`;
  if (isClosed)
    return `other nodes do not reach a container at ${address}: ${forwarding(wireguard.device)}. With firewalld, run '${trustTunnel}' and 'firewall-cmd --reload'. If Docker uses nftables, drain the node for five minutes, so that the agent makes its network again`;
  if (isEnforced && outbound === undefined)
    return "an isolated container has reached the agent's port: the agent's log says why it cannot set the rules of links";
  return undefined;
}
