/** Keeps a host of the lab for each instance of the account. */
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "../../command";
import { settled } from "../../settled";
import { hostKeyFile } from "../host-files";
import type { Lab } from "../lab";
import { LabHost } from "../lab-host";
import { foundPrograms } from "../lab-programs";
import { Registry } from "../registry";

/** As account.py describes it. */
export interface Instance {
  readonly id: string;
  /** Its tag `Name`. */
  readonly name: string;
  readonly state: "running" | "stopped";
  readonly image: string;
  readonly zone: string;
  readonly address: string;
  /** null: it has none, or its VPC has no route to a gateway. */
  readonly publicAddress: string | null;
  readonly userData: string;
  readonly mayLeave: boolean;
  /** The lab does not enforce this: its hosts always reach each other. */
  readonly admitsItsGroup: boolean;
  readonly open: readonly { from: string; protocol: string; port: number }[];
}

/** The settings of cloud-init that the lab follows. */
interface CloudConfig {
  readonly ssh_keys: { readonly ed25519_private: string };
  readonly ssh_authorized_keys: readonly string[];
  readonly disable_root?: boolean;
  readonly bootcmd?: readonly string[][];
  readonly runcmd?: readonly string[][];
}

interface Machine {
  readonly host: LabHost;
  readonly config: CloudConfig;
  /** The state that the host has, or is on its way to. */
  state: Instance["state"] | "terminated" | undefined;
  work: Promise<void>;
}

/** The lab's own hosts have lower numbers. */
const firstNumber = 101;

export class Instances {
  /** Errors of boots and power-offs, which run beside the test. */
  readonly faults: unknown[] = [];
  readonly #machines = new Map<string, Machine>();
  #edge = "";

  constructor(
    private readonly lab: Lab,
    private readonly diskMib: number,
  ) {}

  /** Makes the switch the VPC's router. It has no route beyond the lab. */
  createEdge(publicAddresses: readonly string[]): void {
    const { network } = this.lab.lan;
    const quiet = ["all", "br0"].map((name) => `net.ipv4.conf.${name}.send_redirects=0`);
    const settings = ["net.ipv4.ip_forward=1", "net.bridge.bridge-nf-call-iptables=0", ...quiet];
    network.run("sysctl", "-qe", ...settings);
    network.run("nft", "-f", join(__dirname, "edge.nft"));
    for (const address of publicAddresses)
      network.run("ip", "address", "add", address, "dev", "br0");
  }

  /** @throws Error if the instance has never had a host */
  hostOf(id: string): LabHost {
    const found = this.#machines.get(id);
    if (!found) throw new Error(`instance ${id} has no host`);
    return found.host;
  }

  /** Begins to bring the hosts to the states of these instances, and removes all other hosts. */
  follow(instances: readonly Instance[]): void {
    this.#route(instances);
    for (const instance of instances) {
      // A boot ends when the public address answers.
      if (!this.#machines.has(instance.id) && instance.publicAddress === null) continue;
      const machine = this.#machines.getOrInsertComputed(instance.id, () => this.#make(instance));
      this.#bring(machine, instance.state);
    }
    for (const [id, machine] of this.#machines)
      if (!instances.some((one) => one.id === id)) this.#bring(machine, "terminated");
  }

  /** Resolves when each host has the state that was last seen. */
  async settled(): Promise<void> {
    await settled([...this.#machines.values()].map(({ work }) => work));
  }

  #make({ address, publicAddress, userData }: Instance): Machine {
    const { lab } = this;
    const number = firstNumber + this.#machines.size;
    const name = `i${number}`;
    const gateway = address.replace(/\d+$/, "1");
    lab.lan.network.run("ip", "address", "replace", `${gateway}/24`, "dev", "br0");
    const folder = join(lab.folder, "hosts", name);
    const nat = { publicAddress: publicAddress ?? "", gateway };
    const cgroup = `${lab.plan.cgroup}/${name}`;
    const host = new LabHost({ name, address, nat, folder, cgroup }, lab.lan);
    const config = JSON.parse(userData.replace(/^#cloud-config\n/, "")) as CloudConfig;
    const names = lab.state.hosts.map((one) => [one.address, one.name] as const);
    const settings = {
      bip: lab.plan.containers(number),
      registry: Registry.name,
      names: [...names, [lab.plan.registry, Registry.hostName] as const],
      authorizedKey: config.disable_root === false ? config.ssh_authorized_keys.join("\n") : "",
    };
    const work = host.create(settings, this.diskMib).then(() => {
      const file = join(folder, "etc", hostKeyFile);
      rmSync(`${file}.pub`);
      writeFileSync(file, config.ssh_keys.ed25519_private);
    });
    return { host, config, state: undefined, work };
  }

  #bring(machine: Machine, state: Machine["state"]): void {
    const { host, config } = machine;
    if (machine.state === state) return;
    const commands = [...(config.bootcmd ?? []), ...(machine.state ? [] : (config.runcmd ?? []))];
    const change = async (): Promise<void> => {
      if (state !== "running") await host.kill();
      if (state === "terminated") rmSync(host.options.folder, { recursive: true });
      if (state !== "running") return;
      await host.boot(foundPrograms().consul);
      for (const command of commands) {
        const [program, ...args] = host.enterCommand(command);
        await run(program, args);
      }
    };
    machine.state = state;
    machine.work = machine.work.then(change).catch((error: unknown) => {
      this.faults.push(error);
    });
  }

  #route(instances: readonly Instance[]): void {
    const routed = instances.filter(({ publicAddress }) => publicAddress !== null);
    const commands = [
      ...["private", "public"].map((name) => `flush map ip vpc ${name}`),
      ...["incoming", "outgoing"].map((name) => `flush chain ip vpc ${name}`),
      ...routed.flatMap(({ address, publicAddress, mayLeave, open }) => [
        `add element ip vpc private { ${publicAddress} : ${address} }`,
        `add element ip vpc public { ${address} : ${publicAddress} }`,
        ...(mayLeave ? [`add rule ip vpc outgoing ip saddr ${address} accept`] : []),
        ...open.map(
          ({ from, protocol, port }) =>
            `add rule ip vpc incoming ip saddr ${from} ip daddr ${address} ${protocol} dport ${port} accept`,
        ),
      ]),
    ];
    const edge = commands.join("; ");
    if (edge !== this.#edge) this.lab.lan.network.run("nft", edge);
    this.#edge = edge;
  }
}
