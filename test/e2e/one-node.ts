import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { coveyCli } from "../../scripts/covey";
import type { TerraformProject } from "./terraform-project";
import { webService } from "./web-service";

/** The smallest cluster: one voter on this machine, with its own data directory. */
export class OneNode {
  /** Contains only the node's data directory. */
  readonly folder = mkdtempSync(join(tmpdir(), "covey-e2e-node-"));
  readonly dataDir = join(this.folder, "n1");
  readonly covey = coveyCli({ env: { COVEY_CONFIG: join(this.dataDir, "agent.json") } });

  constructor(
    readonly name: string,
    readonly address: string,
  ) {}

  remove(): void {
    rmSync(this.folder, { recursive: true, force: true });
  }

  cluster(more: Record<string, unknown> = {}): Record<string, unknown> {
    return { name: this.name, voters: { n1: this.address }, ...more };
  }

  node(more: Record<string, unknown> = {}): Record<string, unknown> {
    return {
      name: "n1",
      cluster: "${covey_cluster.c.join_key}",
      data_dir: this.dataDir,
      local: {},
      resources: { cpus: 2, memory_mib: 512 },
      ...more,
    };
  }

  service(more: Record<string, unknown> = {}): Record<string, unknown> {
    return webService(more);
  }

  /** Writes the cluster, its node and the services given. */
  write(project: TerraformProject, services: Record<string, Record<string, unknown>> = {}): void {
    project.write({
      covey_cluster: { c: this.cluster() },
      covey_node: { n1: this.node() },
      ...(Object.keys(services).length > 0 ? { covey_service: services } : {}),
    });
  }
}
