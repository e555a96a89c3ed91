import { subnetNetwork } from "../../../model/node/alias-network";
import { clusterNetwork, gatewayOf } from "../../../model/node/cluster-network";
import { setDockerOpenings } from "../../../model/node/docker-openings";
import type { RunProgram } from "../../../model/node/host-firewall";
import type { NetworkMachine, SubnetSettings } from "../../../ports/network";
import { fine } from "../engine/docker-fault";
import { connectEngine, type EngineOptions } from "../engine/engine-calls";
import { label } from "../spec-label";
import { hasBridge, isFiltering, setFiltering, setHairpins } from "./bridge-flags";
import { mtuOption } from "./make-network";

/** Docker can be upgraded without a restart of the agent. */
const compareEveryMs = 300_000;
/** Docker 28 routes no packet to an unpublished port without this mode, and Docker 27 refuses it. */
const unprotected = {
  fromMajor: 28,
  option: { "com.docker.network.bridge.gateway_mode_ipv4": "nat-unprotected" },
} as const;

interface Found {
  readonly IPAM: { readonly Config: readonly { readonly Subnet?: string }[] | null };
  readonly Options: Readonly<Record<string, string>> | null;
  readonly Containers?: Readonly<Record<string, unknown>> | null;
}

/** The node's subnet as a bridge network of Docker, through Docker, `iptables` and /sys. */
export class SubnetMachine implements NetworkMachine {
  readonly hasBridge = hasBridge;
  readonly isSet = isFiltering;
  private readonly client: ReturnType<typeof connectEngine>;
  private readonly name: string;
  private compared = { settings: "", untilMs: 0 };

  constructor(
    private readonly options: EngineOptions & { readonly cluster: string },
    private readonly run: RunProgram,
  ) {
    this.client = connectEngine(options);
    this.name = subnetNetwork(options);
  }

  async set(settings: SubnetSettings): Promise<void> {
    const text = JSON.stringify([settings.subnet, settings.mtu]);
    if (
      text !== this.compared.settings ||
      performance.now() > this.compared.untilMs ||
      !hasBridge()
    ) {
      await this.client.engine.call(`creating network ${this.name}`, (signal) =>
        this.make(settings, signal),
      );
      this.compared = { settings: text, untilMs: performance.now() + compareEveryMs };
    }
    await setFiltering(this.run);
    setHairpins();
    await setDockerOpenings(this.run, settings.subnet);
  }

  async remove(): Promise<void> {
    await this.client.engine.call(`removing network ${this.name}`, (signal) => this.unmake(signal));
    await setDockerOpenings(this.run);
  }

  private async make(
    { subnet, mtu, isUnused }: SubnetSettings,
    signal: AbortSignal,
  ): Promise<void> {
    const { engine } = this.client;
    const { Version } = (await engine.dial("/version", signal)) as { Version: string };
    const Options = {
      "com.docker.network.bridge.name": clusterNetwork.bridge,
      [mtuOption]: String(mtu),
      ...(Number.parseInt(Version, 10) >= unprotected.fromMajor && unprotected.option),
    };
    const found = (await engine.dial(`/networks/${this.name}`, signal).catch(fine(404))) as
      Found | undefined;
    // Docker does not notice that somebody has deleted the bridge.
    if (found?.IPAM.Config?.[0]?.Subnet === subnet && hasBridge()) {
      const isCurrent = Object.entries(Options).every(([key, one]) => found.Options?.[key] === one);
      if (isCurrent || !isUnused || Object.keys(found.Containers ?? {}).length > 0) return;
    }
    if (found) await this.unmake(signal);
    const post = {
      Name: this.name,
      CheckDuplicate: true,
      // The daemon may give all networks IPv6, which the isolation's rules do not cover.
      EnableIPv6: false,
      Labels: { [label.cluster]: this.options.cluster, [label.node]: this.options.node },
      IPAM: { Config: [{ Subnet: subnet, Gateway: gatewayOf(subnet) }] },
      Options,
    };
    await engine.dial("/networks/create", signal, { post });
  }

  private async unmake(abortSignal: AbortSignal): Promise<void> {
    await this.client.docker.getNetwork(this.name).remove({ abortSignal }).catch(fine(404));
  }
}
