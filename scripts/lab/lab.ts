import { existsSync, readdirSync, readFileSync } from "node:fs";
import { networkInterfaces, tmpdir } from "node:os";
import { join } from "node:path";
import { run } from "../command";
import { processes } from "../demo/processes";
import { coveyDir, demoImage } from "../paths";
import { settled } from "../settled";
import { AddressPlan } from "./address-plan";
import { cgroupsOf, removeCgroups } from "./cgroups";
import { installStrictNft, routeCloud } from "./cloud/cloud";
import { ensureNewDocker } from "./current-docker";
import type { Direction } from "./faults";
import { loopsBelow } from "./host-disk";
import { createLabFolder, holdsLab, removeLabFolder } from "./lab-folder";
import { LabHost } from "./lab-host";
import { readState, writeState, type LabHostState, type LabState } from "./lab-state";
import { LabSwitch } from "./lab-switch";
import { foundPrograms } from "./lab-programs";
import { mountsBelow, unmountBelow } from "./mounts";
import { Registry } from "./registry";
import { pushImage } from "./registry-push";

export interface UpOptions {
  readonly hosts: number;
  /** Size of each host's disk. */
  readonly diskMib: number;
  /** Puts the hosts behind NAT and a firewall, like rented servers. */
  readonly cloud?: boolean | undefined;
  /** `current`: the Docker of Debian's `forky`. @default the machine's */
  readonly docker?: "current" | undefined;
  /** Ends the waiting; `down` removes what exists by then. */
  readonly signal?: AbortSignal | undefined;
}

/** The folder of the lab that `npm run lab` uses. */
export const labFolder = join(coveyDir, "lab");

/**
 * Hosts on this machine that look like separate machines to a deploying program. All parts of a lab
 * can be found through its folder, so that any process can remove it, whatever happened to the one
 * that created it.
 */
export class Lab {
  readonly lan: LabSwitch;

  constructor(readonly folder = labFolder) {
    this.lan = new LabSwitch(folder);
  }

  /** @throws Error if there is no lab */
  get state(): LabState {
    const state = readState(this.folder);
    if (!state) throw new Error("no lab is up: `npm run lab -- up --hosts 5` makes one");
    return state;
  }

  get plan(): AddressPlan {
    return new AddressPlan(this.state.network);
  }

  get hosts(): readonly LabHost[] {
    const plan = this.plan;
    return this.state.hosts.map((host) => this.#host(plan, host));
  }

  get livingHosts(): LabHost[] {
    return this.hosts.filter(({ isUp }) => isUp);
  }

  host(name: string): LabHost {
    const found = this.hosts.find((host) => host.name === name);
    if (found) return found;
    const names = this.state.hosts.map((host) => host.name).join(", ");
    throw new Error(`the lab has no host '${name}'; it has ${names}`);
  }

  /** @throws Error if the folder holds a complete or partial lab, or anything else */
  refuseWhereThere(): void {
    if (!holdsLab(this.folder)) return;
    const of = this.folder === labFolder ? "" : `--folder ${this.folder} `;
    throw new Error(
      `a lab is there already (${this.folder}): \`npm run lab -- ${of}down\` removes it`,
    );
  }

  /** The caller must call `down` if this fails. */
  async up({ hosts, diskMib, cloud = false, docker, signal }: UpOptions): Promise<void> {
    this.refuseWhereThere();
    const programs = foundPrograms();
    const newDocker = docker && (await ensureNewDocker());
    createLabFolder(this.folder);
    this.lan.create();
    const plan = await this.#connectMachine();
    if (cloud) await routeCloud(this.lan, plan, hosts);
    else await run("ip", ["address", "add", `${plan.machine}/24`, "dev", plan.interface]);
    const keyFile = join(this.folder, "key");
    const state = { network: plan.network, keyFile, registry: Registry.name, hosts: [] };
    // Written before anything exists that could not be found without it.
    writeState(this.folder, state);
    await run("ssh-keygen", ["-q", "-t", "ed25519", "-N", "", "-C", "lab", "-f", keyFile]);
    const members = await this.#create(plan, { hosts, diskMib, cloud });
    writeState(this.folder, { ...state, hosts: members });
    if (newDocker !== undefined) for (const host of this.hosts) host.installDocker(newDocker);
    const registry = new Registry(this.folder, plan.registry);
    await settled([
      registry
        .start(programs.registry, this.lan.network, signal)
        .then(() => pushImage(demoImage, registry.url, this.folder)),
      ...this.hosts.map((host) => host.boot(programs.consul, signal)),
    ]);
    if (cloud) await settled(this.hosts.map(installStrictNft));
  }

  #create(
    plan: AddressPlan,
    { hosts, diskMib, cloud }: UpOptions,
  ): Promise<readonly LabHostState[]> {
    const numbers = Array.from({ length: hosts }, (_, index) => index + 1);
    const names = numbers.map((number) => [plan.host(number), `h${number}`] as const);
    const shared = {
      registry: Registry.name,
      authorizedKey: readFileSync(join(this.folder, "key.pub"), "utf8"),
      names: [...names, [plan.registry, Registry.hostName] as const],
    };
    return settled(
      names.map(async ([address, name], index) => {
        const settings = { ...shared, bip: plan.containers(index + 1) };
        const hostKey = await this.#host(plan, { name, address }).create(settings, diskMib);
        return {
          name,
          address,
          hostKey,
          ...(cloud && { publicAddress: plan.publicHost(index + 1) }),
        };
      }),
    );
  }

  /** Pushes an image of this machine's engine to the lab's registry. */
  push(image: string): Promise<void> {
    return pushImage(image, new Registry(this.folder, this.plan.registry).url, this.folder);
  }

  async boot(name: string, signal?: AbortSignal): Promise<void> {
    await this.host(name).boot(foundPrograms().consul, signal);
  }

  /**
   * Switches a host off and empties its disk. It keeps its address.
   * @param keyOf the host whose SSH key it has afterwards, which may be itself; by default a new key
   */
  async erase(name: string, keyOf?: string): Promise<void> {
    const hostKey = await this.host(name).erase(keyOf === undefined ? undefined : this.host(keyOf));
    const hosts = this.state.hosts.map((one) => (one.name === name ? { ...one, hostKey } : one));
    writeState(this.folder, { ...this.state, hosts });
  }

  /**
   * Cuts hosts off from all others and from the machine. Without a direction they still reach each
   * other; with one, each is cut off in that direction.
   */
  cut(names: readonly string[], direction?: Direction): void {
    const hosts = names.map((name) => this.host(name));
    if (direction === undefined) this.lan.isolate(names);
    else for (const host of hosts) host.drop(direction);
  }

  /** Undoes all cuts and slow cables, or only those of the named hosts. */
  heal(names?: readonly string[]): void {
    this.lan.join(names);
    const healed = this.hosts.filter(({ name }) => names === undefined || names.includes(name));
    for (const host of healed) if (host.isUp) host.heal();
  }

  /**
   * Removes everything, also of an incomplete lab; does nothing if the folder is missing or empty.
   * @throws Error if the folder holds something else
   */
  async down(): Promise<void> {
    if (!holdsLab(this.folder)) return;
    const plan = this.#planIfThere();
    await settled(this.#leftHosts(plan).map((host) => host.kill()));
    this.lan.disconnectMachine();
    await this.lan.network.endProcesses();
    await unmountBelow(this.folder);
    if (plan) await removeCgroups(plan.cgroup);
    removeLabFolder(this.folder);
  }

  /** Everything on this machine that is left of the lab. */
  remains(): readonly string[] {
    const plan = this.#planIfThere();
    return [
      ...processes()
        .filter(({ command }) => command.includes(`${this.folder}/`))
        .map(({ pid, command }) => `process ${pid}: ${command}`),
      ...mountsBelow(this.folder).map((point) => `mount ${point}`),
      ...loopsBelow(this.folder).map((device) => `loop device ${device}`),
      ...(plan ? cgroupsOf(plan.cgroup).map((one) => `cgroup ${one}`) : []),
      ...(holdsLab(this.folder) ? [`folder ${this.folder}`] : []),
    ];
  }

  /**
   * Takes the first free network. Creating its interface reserves it, so that two labs never share
   * a network.
   */
  async #connectMachine(): Promise<AddressPlan> {
    const routes = JSON.parse(await run("ip", ["-4", "-json", "route", "show"])) as {
      readonly dst: string;
    }[];
    for (const plan of AddressPlan.free(routes.map(({ dst }) => dst))) {
      if (plan.interface in networkInterfaces()) continue;
      try {
        this.lan.connectMachine(plan);
      } catch (error) {
        if (/File exists/.test(String(error))) continue;
        throw error;
      }
      await run("ip", ["link", "set", plan.interface, "up"]);
      return plan;
    }
    throw new Error("every network from 10.99.0.0/24 to 10.99.31.0/24 has a lab already");
  }

  /** Finds hosts by their folders, because an incomplete lab may have no other trace of them. */
  #leftHosts(plan: AddressPlan | undefined): readonly LabHost[] {
    const folder = join(this.folder, "hosts");
    if (!plan || !existsSync(folder)) return [];
    return readdirSync(folder).map((name) => this.#host(plan, { name, address: "" }));
  }

  #planIfThere(): AddressPlan | undefined {
    const state = readState(this.folder);
    return state && new AddressPlan(state.network);
  }

  #host(
    plan: AddressPlan,
    { name, address, publicAddress }: Omit<LabHostState, "hostKey">,
  ): LabHost {
    const nat = publicAddress === undefined ? undefined : { publicAddress, gateway: plan.registry };
    const folder = join(this.folder, "hosts", name);
    return new LabHost({ name, address, nat, folder, cgroup: `${plan.cgroup}/${name}` }, this.lan);
  }
}

/** Runs `use` with a new lab below the temporary directory, and removes the lab afterwards. */
export async function withLab<T>(
  hosts: number,
  signal: AbortSignal,
  use: (lab: Lab) => Promise<T>,
): Promise<T> {
  const lab = new Lab(join(tmpdir(), "lab"));
  lab.refuseWhereThere();
  try {
    await lab.up({ hosts, diskMib: 4096, signal });
    return await use(lab);
  } finally {
    await lab.down();
  }
}
