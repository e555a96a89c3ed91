/** Supplies what the manual's programs take for granted: a cluster, and what earlier text has declared. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { App, TerraformStack, Testing } from "cdktf";
import { Construct } from "constructs";
import type * as Covey from "../../src/index";

type Constructs = typeof Covey;

/** Each program returns what it has declared, so that no variable is unused. */
export type ManualProgram = (given: Surroundings, covey: Constructs) => unknown;

/** A getter declares its thing, so a program gets only those that it names. */
export class Surroundings {
  readonly app = new App({ outdir: "cdktf.out" });
  readonly password = "a password of one's own";
  readonly backupPassword = this.password;
  readonly repository = { repository: "s3:s3.example.org/backups", password: this.password };
  readonly id = "AKIAEXAMPLE";
  readonly key = `AQ${"A".repeat(36)}==`;
  readonly image = "shop:7";
  readonly size = "1GiB";
  readonly cloudflare = ["198.51.100.0/24"];
  readonly machine = { ipv4Address: "10.0.0.9" };
  #stack: TerraformStack | undefined;
  #cluster: Covey.Cluster | undefined;

  constructor(
    private readonly covey: Constructs,
    private readonly isInDocker = false,
  ) {}

  get stack(): TerraformStack {
    return (this.#stack ??= new TerraformStack(this.app, "given"));
  }

  get site(): Construct {
    return new Construct(this.stack, "site");
  }

  /** The pages on systems without passwords ask for the firewall, which no node in Docker can have. */
  get cluster(): Covey.Cluster {
    const firewall = !this.isInDocker;
    this.#cluster ??= new this.covey.Cluster(this.stack, "given", { voters: 3, firewall });
    return this.#cluster;
  }

  get stage(): ReturnType<Covey.Cluster["scope"]> {
    return this.cluster.scope("staging");
  }

  get host(): Covey.Host {
    return this.covey.Host.ssh("root@192.0.2.9");
  }

  get listeners(): { readonly port: number; readonly service: Covey.Service }[] {
    const service = this.cluster.addService("given", { image: this.image, port: 80 });
    return [{ port: 443, service }];
  }

  /** One page means a service by it, and another a system with a password. */
  get db(): Covey.Service & { readonly password: string } {
    const { service, password } = this.cluster.addPostgres("db");
    return Object.assign(service, { password });
  }

  get orders(): Covey.Postgres {
    return this.cluster.addPostgres("orders");
  }

  get zk(): Covey.ZooKeeper {
    return this.cluster.addZooKeeper("zk");
  }

  get bus(): Covey.RabbitMQ {
    return this.cluster.addRabbitMQ("bus");
  }

  get ceph(): Covey.Ceph {
    return this.cluster.addCeph("store");
  }

  get hdfs(): Covey.Hdfs {
    return this.cluster.addHdfs("data");
  }

  get spark(): Covey.Spark {
    return this.cluster.addSpark("spark");
  }

  get yarn(): Covey.Yarn {
    return this.cluster.addYarn("yarn", { storage: this.hdfs });
  }
}

const files = [
  "app/Dockerfile",
  "config/a",
  "hooks/a",
  "shop.toml",
  "lengths.sh",
  "sum.awk",
  "fullchain.pem",
];

type Resources = Readonly<Record<string, Readonly<Record<string, Record<string, unknown>>>>>;

/**
 * Synthesizes the program in the folder, and gives each of its clusters enough nodes.
 * @returns the configuration of each stack
 */
export function stacksOf(program: ManualProgram, covey: Constructs, folder: string): string[] {
  const before = process.cwd();
  try {
    process.chdir(folder);
    for (const file of files.filter((one) => !existsSync(one))) {
      mkdirSync(join(file, ".."), { recursive: true });
      writeFileSync(file, "FROM scratch\n");
    }
    const given = new Surroundings(covey, String(program).includes("Host.docker("));
    program(given, covey);
    for (const one of given.app.node.findAll())
      if (one instanceof covey.Cluster) addNodes(one, covey);
    const stacks = given.app.node.children.filter((one) => TerraformStack.isStack(one));
    return stacks.map((stack) => Testing.synth(stack, true));
  } finally {
    process.chdir(before);
  }
}

/** The program's resources by their addresses. */
export function resourcesOf(
  program: ManualProgram,
  covey: Constructs,
): Map<string, Record<string, unknown>> {
  const folder = mkdtempSync(join(tmpdir(), "covey-manual-"));
  try {
    return new Map(stacksOf(program, covey, folder).flatMap(addressed));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function addNodes(cluster: Covey.Cluster, { Host }: Constructs): void {
  // A page that shows one node in Docker means a cluster of such nodes.
  const isInDocker = cluster.nodes[0]?.host.kind === "docker";
  for (let n = cluster.nodes.length + 1; n <= 3; n++)
    cluster.addNode(`n${n}`, isInDocker ? Host.docker() : Host.ssh(`root@192.0.2.${n}`));
}

function addressed(configuration: string): [string, Record<string, unknown>][] {
  const { resource = {} } = JSON.parse(configuration) as { readonly resource?: Resources };
  return Object.entries(resource).flatMap(([type, all]) =>
    Object.entries(all).map(([id, one]): [string, Record<string, unknown>] => [
      `${type}.${id}`,
      one,
    ]),
  );
}
