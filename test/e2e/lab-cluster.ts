import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster, Host, type Repository, Size } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { run } from "../../scripts/command";
import { Lab } from "../../scripts/lab/lab";
import { projectEnvironment } from "../../scripts/project-environment";
import { expectDone, type Outcome, TerraformProject } from "./terraform-project";

export interface LabClusterOptions {
  /** @default 3 */
  readonly voters?: number;
  /** The memory that each node offers. @default 2 GiB */
  readonly memory?: Size;
}

/** A cluster on a lab of its own, described by constructs. Its nodes have the hosts' names. */
export class LabCluster {
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-lab-"));
  readonly lab = new Lab(join(this.#folder, "lab"));
  readonly project = new TerraformProject();

  constructor(private readonly options: LabClusterOptions = {}) {}

  async up(hosts: number, images: readonly string[]): Promise<void> {
    await this.lab.up({ hosts, diskMib: 8192 });
    for (const image of images) await this.lab.push(image);
    this.write(() => undefined);
    expectDone(await this.project.init());
  }

  /** The image's name in the lab's registry. */
  image(name: string): string {
    return `${this.lab.state.registry}/${name}`;
  }

  /** A repository for backups on the first host, reached by SFTP. */
  repository(resticImage: string): Repository {
    const { keyFile, hosts } = this.lab.state;
    return {
      repository: `sftp:root@${this.lab.host("h1").address}:/tmp/backups`,
      image: this.image(resticImage),
      password: "a password of one's own",
      credentials: {
        SSH_KEY: readFileSync(keyFile, "utf8"),
        SSH_KNOWN_HOSTS: hosts.map(({ address, hostKey }) => `${address} ${hostKey}`).join("\n"),
      },
    };
  }

  write(program: (cluster: Cluster) => void): void {
    const stack = new TerraformStack(new App({ outdir: join(this.#folder, "out") }), "lab");
    const { voters = 3, memory = Size.gibibytes(2) } = this.options;
    const cluster = new Cluster(stack, "c", { name: "lab", voters, mesh: "lan" });
    const { hosts, keyFile: privateKeyFile } = this.lab.state;
    const resources = { cpus: 4, memory };
    for (const { name, address, hostKey } of hosts)
      cluster.addNode(name, Host.ssh(`root@${address}`, { privateKeyFile, hostKey }), {
        resources,
      });
    program(cluster);
    const { resource } = JSON.parse(Testing.synth(stack)) as { resource: Record<string, unknown> };
    this.project.write(resource);
  }

  deploy(program: (cluster: Cluster) => void): Promise<Outcome> {
    this.write(program);
    return this.project.apply();
  }

  covey(...words: string[]): Promise<string> {
    return run("covey", words, {
      cwd: this.project.dir,
      env: projectEnvironment(),
      deadlineMs: 300_000,
    });
  }

  async down(): Promise<void> {
    await this.lab.down();
    this.project.remove();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
