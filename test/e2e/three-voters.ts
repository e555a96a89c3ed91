import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { coveyCli } from "../../scripts/covey";
import { waitFor } from "../../scripts/wait";
import { expectDone, TerraformProject } from "./terraform-project";

/** A cluster of three voters on this machine, which Terraform may replace. */
export class ThreeVoters {
  readonly project = new TerraformProject();
  private readonly folder = mkdtempSync(join(tmpdir(), "covey-e2e-voters-"));
  /** Asks a current voter. */
  readonly covey = coveyCli(() => {
    const cluster = this.project.attributes("covey_cluster", "c");
    const [name = ""] = Object.keys(cluster?.["voters"] as Record<string, string>);
    return {
      env: { COVEY_CONFIG: join(this.folder, name, "agent.json") },
      flags: ["--wait", "20"],
    };
  });

  /** @param net the first three bytes of the voters' addresses: `127.78.11` */
  constructor(
    private readonly name: string,
    private readonly net: string,
  ) {}

  /** Creates it with nodes 1, 2 and 3, and a role `kept` in its store. */
  async create(): Promise<void> {
    this.write(1, 2, 3);
    expectDone(await this.project.init());
    expectDone(await this.project.apply());
    // Consul's servers may still be electing their first leader.
    await waitFor({ what: "the store to take a role", deadlineMs: 60_000, everyMs: 200 }, () =>
      this.covey("roles", "set", "kept", "--weight", "3"),
    );
  }

  /** Writes three voters, each with its node. */
  write(...ends: number[]): void {
    const names = ends.map((end) => [`n${end}`, `${this.net}.${end}`] as const);
    const node = (name: string): Record<string, unknown> => ({
      name,
      cluster: "${covey_cluster.c.join_key}",
      data_dir: join(this.folder, name),
      local: {},
      resources: { cpus: 1, memory_mib: 128 },
    });
    this.project.write({
      covey_cluster: { c: { name: this.name, voters: Object.fromEntries(names) } },
      covey_node: Object.fromEntries(names.map(([name]) => [name, node(name)])),
    });
  }

  async remove(): Promise<void> {
    await this.project.destroy();
    this.project.remove();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
