import { mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import type { ApiClient } from "../../agent/src/contract/index";
import type { Isolation } from "../../agent/src/model/node/cluster-network";
import { coveyApi, coveyText } from "../covey";
import { Lab } from "../lab/lab";
import { synthesizeExample, terraform } from "../lab/lab-example";

const askWithinMs = 5000;
const apiPort = 7440;

export interface Member {
  /** Name in the lab: `h1`. */
  readonly host: string;
  /** Name in the cluster: `node-1`. */
  readonly node: string;
  readonly address: string;
}

interface Access {
  readonly token: string;
  readonly ca: string;
  readonly voters: readonly string[];
}

const firstLeftOut = { none: "firewall", firewall: "encryption", encryption: "network" };

/** The example's cluster on a lab, with access to its agents. */
export class ChaosCluster {
  readonly lab: Lab;
  /** Terraform's working directory. */
  readonly #project: string;
  #access: Access | undefined;

  /**
   * @param folder for the lab and Terraform's state
   * @param protection encryption implies the firewall, which admits this machine
   * @param isolation of the cluster network, which needs encryption; undefined: there is none
   */
  constructor(
    folder: string,
    readonly protection: "none" | "firewall" | "encryption" = "none",
    readonly isolation?: Isolation,
  ) {
    this.#project = join(folder, "chaos-terraform");
    this.lab = new Lab(join(folder, "lab"));
  }

  async up(hosts: number, webInstances: number, signal: AbortSignal): Promise<void> {
    // A current Docker guards its networks more strictly than the machine's.
    await this.lab.up({
      hosts,
      diskMib: 4096,
      signal,
      ...(this.isolation && { docker: "current" }),
    });
    // Removes the state of an earlier lab, which no longer exists.
    rmSync(this.#project, { recursive: true, force: true });
    mkdirSync(this.#project, { recursive: true });
    await synthesizeExample(this.#project, this.lab.folder, webInstances, {
      ...(this.isolation
        ? { LAB_ISOLATION: this.isolation }
        : { LAB_WITHOUT: firstLeftOut[this.protection] }),
    });
    await terraform(this.#project, signal, "init");
    await terraform(this.#project, signal, "apply", "-auto-approve");
    this.#access = readAccess(join(this.#project, "terraform.tfstate"));
  }

  get members(): readonly Member[] {
    return this.lab.hosts.map(({ name, address }) => ({
      host: name,
      node: name.replace(/^h/, "node-"),
      address,
    }));
  }

  /** The voters' hosts. */
  get voters(): readonly string[] {
    const { voters } = this.access;
    return this.members.filter(({ address }) => voters.includes(address)).map(({ host }) => host);
  }

  get access(): Access {
    if (!this.#access) throw new Error("the cluster is not up");
    return this.#access;
  }

  /** The example's image in the lab's registry. */
  get image(): string {
    return `${this.lab.state.registry}/covey-demo-web:1`;
  }

  /** For services and jobs that go to the API, where no construct chooses their network. */
  get network(): "cluster" | "bridge" {
    return this.isolation ? "cluster" : "bridge";
  }

  async withClient<T>(work: (client: ApiClient) => Promise<T>): Promise<T> {
    const client = coveyApi({
      endpoints: this.members.map(({ address }) => `https://${address}:${apiPort}`),
      token: this.access.token,
      ca: this.access.ca,
      timeoutMs: askWithinMs,
    });
    try {
      return await work(client);
    } finally {
      client.close();
    }
  }

  /**
   * Asks exactly this agent and follows no redirect.
   * @throws Error unless it answers 200 in time
   */
  async ask(address: string, path: string): Promise<string> {
    return coveyText(this.access, `https://${address}:${apiPort}${path}`, askWithinMs);
  }

  /** The last lines of each agent's log. */
  async logs(lines: number): Promise<string> {
    const all = this.lab.hosts.map(async (host) => {
      if (!host.isUp) return `${host.name} is off`;
      const command = `tail -n ${lines} /var/lib/covey/*/*/agent.log`;
      return `${host.name}\n${(await host.exec(["sh", "-c", command])).stdout}`;
    });
    return (await Promise.all(all)).join("\n");
  }

  async down(): Promise<void> {
    await this.lab.down();
  }
}

interface State {
  readonly resources: readonly {
    readonly type: string;
    readonly instances: readonly {
      readonly attributes: {
        readonly token: string;
        readonly ca_certificate: string;
        readonly voters: Readonly<Record<string, string>>;
      };
    }[];
  }[];
}

function readAccess(file: string): Access {
  const { resources } = JSON.parse(readFileSync(file, "utf8")) as State;
  const cluster = resources.find(({ type }) => type === "covey_cluster");
  const attributes = cluster?.instances[0]?.attributes;
  if (!attributes) throw new Error(`${file} has no cluster`);
  const { token, ca_certificate: ca, voters } = attributes;
  return { token, ca, voters: Object.values(voters) };
}
