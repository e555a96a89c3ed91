import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir, userInfo } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { Machines } from "../../src/connection";
import type { ProviderData } from "../../src/resources";
import type { SshKeys, SshServer } from "../connection/ssh-server";
import { untouched } from "../connection/untouched";
import { Driver, joinKey } from "./driver";
import type { Model, Outcome } from "./driver";
import { writeFakeBundle } from "./fake-agent";
import type { FakeBehaviour } from "./fake-agent";

/** Nodes with fake agents, installed over SSH on this machine, in their own folder. */
export class SshNodes {
  readonly directory = mkdtempSync(join(tmpdir(), "covey-ssh-node-"));
  readonly machines = new Machines();
  /** The provider's reports. */
  told: string[] = [];
  private readonly made: { readonly over: Driver; readonly outcome: Outcome }[] = [];

  constructor(
    private readonly keys: SshKeys,
    private readonly server: SshServer,
  ) {}

  driver(behaviour?: FakeBehaviour, data: Partial<ProviderData> = {}): Driver {
    const bundle = writeFakeBundle(join(this.directory, "covey.js"), behaviour);
    const { machines } = this;
    return new Driver("covey_node", { bundle, machines, ...data }, (line) => this.told.push(line));
  }

  async create(over: Driver, config: Model): Promise<Outcome> {
    const outcome = await over.apply(config);
    if (outcome.state) this.made.push({ over, outcome });
    return outcome;
  }

  /** A small script in place of Node.js, which runs the machine's own. */
  smallRuntime(name = "runtime"): string {
    const path = join(this.directory, name);
    writeFileSync(path, `#!/bin/sh\n# ${name}\nexec '${process.execPath}' "$@"\n`, { mode: 0o755 });
    return path;
  }

  config(address: string, more: Model = {}): Model {
    const { keys, server } = this;
    return {
      name: "n1",
      cluster: joinKey({ n1: address }),
      data_dir: join(this.directory, "n1"),
      runtime: this.smallRuntime(),
      ...untouched,
      ssh: {
        host: "127.0.0.1",
        port: server.port,
        user: userInfo().username,
        private_key_file: keys.user,
        host_key: keys.publicKey(keys.host),
      },
      timeouts: { create: "30s", update: "30s", delete: "30s" },
      ...more,
    };
  }

  /** The agent's process id. */
  pid(): number {
    return Number.parseInt(readFileSync(join(this.directory, "n1/agent.pid"), "utf8"), 10);
  }

  /** Names of the copies of Node.js on the machine. */
  programs(): string[] {
    return readdirSync(join(this.directory, "n1")).filter((name) => name.startsWith("node-"));
  }

  /** Waits until the provider has reported a line that contains the text. */
  async reported(text: string): Promise<void> {
    const end = performance.now() + 30_000;
    while (!this.told.some((line) => line.includes(text))) {
      if (performance.now() > end) throw new Error(`it did not happen: ${this.told.join("\n")}`);
      await sleep(10);
    }
  }

  async remove(): Promise<void> {
    for (const { over, outcome } of this.made) await over.destroy(outcome);
    await this.machines.close();
    rmSync(this.directory, { recursive: true, force: true });
  }
}
