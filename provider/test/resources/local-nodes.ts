import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Driver } from "./driver";
import type { Model, Outcome } from "./driver";
import { writeFakeBundle } from "./fake-agent";
import type { FakeBehaviour } from "./fake-agent";

/** Nodes with fake agents on this machine, in their own folder. */
export class LocalNodes {
  readonly directory = mkdtempSync(join(tmpdir(), "covey-node-"));
  private readonly made: { readonly over: Driver; readonly outcome: Outcome }[] = [];

  driver(behaviour?: FakeBehaviour, told?: (line: string) => void): Driver {
    const bundle = writeFakeBundle(join(this.directory, "covey.js"), behaviour);
    return new Driver("covey_node", { bundle }, told);
  }

  async create(over: Driver, config: Model): Promise<Outcome> {
    const outcome = await over.apply(config);
    if (outcome.state) this.made.push({ over, outcome });
    return outcome;
  }

  async remove(): Promise<void> {
    for (const { over, outcome } of this.made) await over.destroy(outcome);
    rmSync(this.directory, { recursive: true, force: true });
  }
}

export function nodeConfig(name: string, cluster: string, home: string, more: Model = {}): Model {
  const timeouts = { create: "20s", update: "20s", delete: "20s" };
  return { name, cluster, data_dir: home, local: {}, timeouts, ...more };
}

export function pidIn(file: string): number {
  return Number.parseInt(readFileSync(file, "utf8"), 10);
}

export function configIn(home: string): Model {
  return JSON.parse(readFileSync(join(home, "agent.json"), "utf8")) as Model;
}

export function runs(pid: number): boolean {
  const stat = `/proc/${pid}/stat`;
  return existsSync(stat) && !readFileSync(stat, "utf8").includes(") Z ");
}
