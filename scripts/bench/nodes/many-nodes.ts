import { tmpdir } from "node:os";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { attempt } from "../../command";
import { ClusterApi } from "../../demo/api";
import { causeIn, readDeployed, type Deployed } from "../../demo/example";
import { endTree, processes } from "../../demo/processes";
import { removeCluster } from "../../demo/remains";
import { projectEnvironment } from "../../project-environment";
import { createProject } from "../cdktf-project";

/** What program.ts declares. */
export interface Wanted {
  readonly name: string;
  /** The folder of the nodes' data directories. */
  readonly folder: string;
  readonly runtime: string;
  readonly nodes: number;
  readonly instances: number;
}

const name = "bench-nodes";
const deployWithinMs = 1_800_000;

/** A cluster of real nodes on this machine, which `cdktf deploy` installs. */
export class ManyNodes {
  readonly folder: string;
  private readonly cwd: string;

  /** @param runtime the nodes' Node.js */
  constructor(
    private readonly nodes: number,
    private readonly runtime: string,
    readonly signal: AbortSignal,
  ) {
    this.cwd = join(tmpdir(), `project-${nodes}`);
    this.folder = join(tmpdir(), `nodes-${nodes}`);
    createProject(this.cwd, join(__dirname, "program.ts"));
  }

  /** Resolves to the seconds that the deploy took. It ends when all instances are healthy. */
  async deploy(instances: number): Promise<number> {
    const { cwd, folder, runtime, nodes, signal } = this;
    const wanted: Wanted = { name, folder, runtime, nodes, instances };
    const env = { ...projectEnvironment(), WANTED: JSON.stringify(wanted) };
    const beganMs = performance.now();
    const options = { cwd, env, signal, deadlineMs: deployWithinMs };
    const { code, stdout, stderr } = await attempt("cdktf", ["deploy", "--auto-approve"], options);
    signal.throwIfAborted();
    if (code !== 0) {
      const cause = causeIn(stripVTControlCharacters(stdout + stderr));
      throw new Error(`the deploy of ${nodes} nodes and ${instances} instances failed:\n${cause}`);
    }
    return (performance.now() - beganMs) / 1000;
  }

  get deployed(): Deployed {
    const deployed = readDeployed(join(this.cwd, `terraform.${name}.tfstate`));
    if (!deployed) throw new Error(`Terraform's state in ${this.cwd} has no cluster`);
    return deployed;
  }

  async ask<T>(question: (api: ClusterApi) => Promise<T>): Promise<T> {
    const api = new ClusterApi(this.deployed);
    return question(api).finally(() => api.close());
  }

  remove(): Promise<void> {
    // Terraform outlives a cdktf that was ended, and would go on creating nodes.
    for (const { pid, directory, command } of processes())
      if (directory.startsWith(`${this.cwd}/`) && /terraform|tofu/.test(command)) endTree(pid);
    return removeCluster(name, this.folder);
  }
}
