import { randomBytes, randomUUID } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { ConsulProcess } from "../../src/adapters/consul/process/consul-process";
import type { ConsulProcessOptions } from "../../src/adapters/consul/process/consul-process";
import { createLog } from "../../src/adapters/log/log";
import { systemClock } from "../../src/adapters/system/clock";
import type { Log } from "../../src/ports/log";
import { TestAuthority } from "../fakes/certificates";
import { consulBinary } from "./consul-binary";

/** Loopback addresses of this run alone, because two runs may share a machine. */
export const net = `127.77.${100 + (process.pid % 100)}`;
export const httpPort = 18_500;
export const dnsPort = 18_600;

/** Collects the log lines of a test. */
class RecordedLog {
  readonly lines: string[] = [];
  readonly log: Log = createLog({
    level: "debug",
    name: "test",
    destination: { write: (line) => this.lines.push(line) },
  });

  get text(): string {
    return this.lines.join("");
  }
}

/** Managed Consul agents on loopback addresses. `close` removes them completely. */
export class ManagedServers {
  readonly token = randomUUID();
  readonly gossipKey = randomBytes(32).toString("base64");
  readonly recorded = new RecordedLog();
  private made: { readonly root: string; readonly authority: Promise<TestAuthority> } | undefined;
  private readonly issued = new Map<string, ConsulProcessOptions["tls"]>();
  private readonly all = new Map<string, ConsulProcess>();

  /** @param addresses of the servers, beginning with n1 */
  constructor(readonly addresses: readonly string[]) {}

  /** Folder of all data, created at its first use. */
  get root(): string {
    return this.make().root;
  }

  async options(
    index: number,
    change: Partial<ConsulProcessOptions> = {},
  ): Promise<ConsulProcessOptions> {
    const node = change.node ?? `n${index + 1}`;
    const address = change.address ?? this.addresses[index] ?? "";
    return {
      binary: consulBinary(),
      dataDir: join(this.root, node),
      cluster: "test",
      node,
      address,
      httpPort,
      dnsPort,
      datacenter: "dc1",
      gossipKey: this.gossipKey,
      token: this.token,
      server: true,
      servers: this.addresses,
      voters: Object.fromEntries(this.addresses.map((one, at) => [`n${at + 1}`, one])),
      tls: await this.certificateOf(node, address),
      log: this.recorded.log,
      clock: systemClock,
      ...change,
    };
  }

  /** One certificate for each node, because another one would be a changed configuration. */
  private async certificateOf(node: string, address: string): Promise<ConsulProcessOptions["tls"]> {
    const authority = await this.make().authority;
    const tls = this.issued.get(node) ?? (await authority.issue(node, address));
    this.issued.set(node, tls);
    return tls;
  }

  private make(): { readonly root: string; readonly authority: Promise<TestAuthority> } {
    this.made ??= {
      root: mkdtempSync(join(tmpdir(), "covey-consul-")),
      authority: TestAuthority.make("covey-consul-test"),
    };
    return this.made;
  }

  /** Starts a node's Consul, which replaces an earlier one of the same node. `close` ends it. */
  async start(options: ConsulProcessOptions): Promise<ConsulProcess> {
    this.all.get(options.node)?.detach();
    const consul = new ConsulProcess(options);
    this.all.set(options.node, consul);
    await consul.start();
    return consul;
  }

  startAll(): Promise<ConsulProcess[]> {
    return Promise.all(
      this.addresses.map(async (_, index) => this.start(await this.options(index))),
    );
  }

  url(index: number): string {
    return `http://${this.addresses[index] ?? ""}:${httpPort}`;
  }

  async close(): Promise<void> {
    await Promise.all([...this.all.values()].map((consul) => consul.stop({ leave: false })));
    if (this.made) rmSync(this.made.root, { recursive: true, force: true });
  }
}
