import { ConsulProcess } from "./consul-process";
import type { ConsulProcessOptions } from "./consul-process";
import { NamesProcess } from "../names/names-process";
import type { NamesProcessOptions } from "../names/names-process";

export interface ManagedConsulOptions
  extends
    ConsulProcessOptions,
    Pick<NamesProcessOptions, "resolvers" | "dockerSocket" | "program"> {}

/** The DNS port of Consul itself. The name server listens on the port that clients ask. */
function portBehind(dnsPort: number): number {
  return dnsPort === 8600 ? 8601 : 8600;
}

/** Consul's defaults: RPC between servers and clients, gossip, and gossip between datacenters. */
const peerPorts = [8300, 8301, 8302];
/** The ports that Consul uses within a datacenter: its servers' RPC, and its gossip. */
export const consulPeerPorts = { tcp: [8300, 8301], udp: [8301] } as const;

/** All ports on which the node's Consul and its name server listen. */
export function consulPortsOf(ports: Pick<ManagedConsulOptions, "httpPort" | "dnsPort">): number[] {
  return [ports.httpPort, ports.dnsPort, portBehind(ports.dnsPort), ...peerPorts];
}

/** The node's Consul and the name server in front of it. Both outlive the agent. */
export class ManagedConsul {
  private readonly consul: ConsulProcess;
  private readonly names: NamesProcess;

  constructor(options: ManagedConsulOptions) {
    const { address, dnsPort } = options;
    const consul = { address, port: portBehind(dnsPort) };
    this.names = new NamesProcess({ ...options, at: { address, port: dnsPort }, consul });
    // `start` tries again and reports a name server that fails. Consul must run without it, too.
    const beforeRestart = () => this.names.renew().catch(() => undefined);
    this.consul = new ConsulProcess({ ...options, dnsPort: consul.port, beforeRestart });
    options.tls.follow?.(() => this.consul.reloadTls());
  }

  get mismatch(): string | undefined {
    return this.consul.mismatch;
  }

  get version(): string | undefined {
    return this.consul.version;
  }

  /** May be repeated after a failure. Throws Error if Consul or the name server cannot start. */
  async start(): Promise<void> {
    if (this.consul.pid === undefined) await this.consul.start();
    await this.names.start();
  }

  /** Leaves both running for the next agent. */
  detach(): void {
    this.names.detach();
    this.consul.detach();
  }

  async stop(options: { readonly leave: boolean }): Promise<void> {
    await this.names.stop();
    await this.consul.stop(options);
  }

  recover(): Promise<string> {
    return this.consul.recover();
  }
}
