import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import * as today from "@covey/constructs";
import { BuiltImage } from "../../constructs/src/image";
import type { Cluster, ClusterProps, Repository, Size } from "@covey/constructs";
import { App, TerraformStack, Testing } from "cdktf";
import { errorMessage } from "../../agent/src/model/error-message";
import { given } from "../../constructs/src/given";
import { coveyCli } from "../../scripts/covey";
import { Lab } from "../../scripts/lab/lab";
import { releasedConstructs, type ReleasedVersion } from "../../scripts/released";
import { type Outcome, TerraformProject } from "./terraform-project";

const hostLogs = readFileSync(join(__dirname, "host-logs.sh"), "utf8");

/** `covey`: the constructs that made the cluster, which may be those of a release. */
export type Program = (cluster: Cluster, covey: typeof today) => void;

export interface LabClusterOptions {
  /** @default 3 */
  readonly voters?: number;
  /** 0 is for a program that ties services to nodes, or has one voter for three. @default none */
  readonly survives?: number;
  /** @default none */
  readonly secretsVersion?: number;
  /** The processors that each node offers. @default 4 */
  readonly cpus?: number;
  /** The memory that each node offers. @default 2 GiB */
  readonly memory?: Size;
  /** The disk of each host, of which its node offers about half. @default 8192 */
  readonly diskMib?: number;
  /** `current`: the hosts run the Docker of Debian's `forky`. @default the machine's */
  readonly docker?: "current" | undefined;
  /** The program has no `firewall` prop, so the machine that runs the test is a stranger. @default false */
  readonly isStranger?: boolean;
  /** @default it allows the machine that runs the test, which asks DNS and the tasks' ports */
  readonly firewall?: ClusterProps["firewall"];
  /** @default the cluster's */
  readonly encryption?: ClusterProps["encryption"];
  /** @default the cluster's */
  readonly network?: ClusterProps["network"];
  /** @default the cluster's */
  readonly prepare?: boolean;
  /** @default false: only volumes with a `backup` of their own have one */
  readonly backup?: ClusterProps["backup"];
  /** @default none */
  readonly notify?: ClusterProps["notify"];
  /** @default none */
  readonly logs?: ClusterProps["logs"];
  /** The attributes of the node on the host of this name. @default none */
  readonly attributes?: (host: string) => Readonly<Record<string, string>>;
}

/** A cluster on a lab of its own, described by constructs. Its nodes have the hosts' names. */
export class LabCluster {
  readonly #folder = mkdtempSync(join(tmpdir(), "covey-lab-"));
  readonly lab = new Lab(join(this.#folder, "lab"));
  readonly project = new TerraformProject();
  readonly covey = coveyCli({ cwd: this.project.dir, deadlineMs: 300_000 });
  #constructs = today;

  /** A test may change `options` between deploys. */
  constructor(public options: LabClusterOptions = {}) {}

  async up(hosts: number, images: readonly string[], release?: ReleasedVersion): Promise<void> {
    const { diskMib = 8192, docker } = this.options;
    await this.lab.up({ hosts, diskMib, docker });
    if (docker)
      process.stderr.write(`The lab runs Docker ${await this.lab.host("h1").dockerVersion()}.\n`);
    for (const image of images) await this.lab.push(image);
    this.write(() => undefined);
    await this.use(release);
  }

  /** From now on, the provider and the constructs are those of this release, or else today's. */
  async use(release?: ReleasedVersion): Promise<void> {
    this.#constructs = release === undefined ? today : await releasedConstructs(release);
    await this.project.use(release);
  }

  /** The image's name in the lab's registry. */
  image(name: string): string {
    return `${this.lab.state.registry}/${name}`;
  }

  /** A repository for backups on one of the hosts, reached by SFTP. */
  repository(resticImage: string, on = "h1"): Repository {
    const { keyFile, hosts } = this.lab.state;
    return {
      repository: `sftp:root@${this.lab.host(on).address}:/tmp/backups`,
      image: this.image(resticImage),
      password: "a password of one's own",
      credentials: {
        SSH_KEY: readFileSync(keyFile, "utf8"),
        SSH_KNOWN_HOSTS: hosts.map(({ address, hostKey }) => `${address} ${hostKey}`).join("\n"),
      },
    };
  }

  /** `without`: hosts that get no node. */
  write(program: Program, without: readonly string[] = []): void {
    const { Cluster, Host, Size } = this.#constructs;
    const stack = new TerraformStack(new App({ outdir: join(this.#folder, "out") }), "lab");
    const { memory = Size.gibibytes(2), attributes } = this.options;
    const cluster = new Cluster(stack, "c", this.#clusterProps());
    const { hosts, keyFile: privateKeyFile } = this.lab.state;
    const resources = { cpus: this.options.cpus ?? 4, memory };
    for (const { name, address, hostKey } of hosts.filter((one) => !without.includes(one.name)))
      cluster.addNode(name, Host.ssh(`root@${address}`, { privateKeyFile, hostKey }), {
        resources,
        ...(attributes && { attributes: attributes(name) }),
      });
    program(cluster, this.#constructs);
    // Such a path begins in the stack's folder, and this lab runs Terraform in another one.
    for (const one of cluster.node.findAll())
      if (one instanceof BuiltImage)
        one.resource.folder = resolve(
          this.#folder,
          "out/stacks/lab",
          one.resource.folderInput ?? "",
        );
    const { resource, provider } = JSON.parse(Testing.synth(stack)) as {
      resource: Record<string, unknown>;
      provider: unknown;
    };
    this.project.write(resource, { provider });
  }

  #clusterProps(): ClusterProps {
    const { voters = 3, isStranger = false } = this.options;
    const { firewall = isStranger ? undefined : { allow: [this.lab.plan.machine] } } = this.options;
    return {
      name: "lab",
      voters,
      backup: this.options.backup ?? false,
      ...given(this.options, "secretsVersion", "notify", "logs", "survives"),
      ...given(this.options, "encryption", "network", "prepare"),
      ...(firewall !== undefined && { firewall }),
    };
  }

  deploy(program: Program, without: readonly string[] = []): Promise<Outcome> {
    this.write(program, without);
    return this.project.apply();
  }

  /**
   * The cluster's own account and the ends of its logs, for the report of a fault, because the lab is
   * removed afterwards. It never rejects.
   * @param commands further commands of `covey`, such as `logs db --tail 60`
   */
  async evidence(commands: readonly string[] = [], covey = this.covey): Promise<string> {
    const asked = ["status", "services", "volumes", "tasks", ...commands].map(async (command) => {
      const { stdout, stderr } = await covey.tries(...command.split(" "));
      return `=== covey ${command}\n${stdout}${stderr}`;
    });
    const logs = this.lab.livingHosts.map(async (host) => {
      const { stdout, stderr } = await host.exec(["sh", "-c", hostLogs]);
      return `=== host ${host.name}\n${stdout}${stderr}`;
    });
    return (await Promise.all([...asked, ...logs].map((one) => one.catch(errorMessage)))).join(
      "\n",
    );
  }

  async down(): Promise<void> {
    await this.lab.down();
    this.project.remove();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}
