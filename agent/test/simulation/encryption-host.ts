import type { Member } from "../../src/model/mesh/member";
import { Encryption, type EncryptionWorld } from "../../src/node/encryption/encryption";
import { readStored } from "../../src/node/encryption/stored";
import { type Clock, sleep } from "../../src/ports/clock";
import type { Disk } from "../../src/ports/disk";
import type { Log } from "../../src/ports/log";
import type { WireguardMachine, WireguardSettings } from "../../src/ports/wireguard";
import type { SeededRandom } from "../fakes/seeded-random";
import type { ClockView, VirtualClock } from "../fakes/virtual-clock";

/** Every part of a private key consists of this. */
export const privateMark = "KKKK";

export interface Surroundings {
  readonly clock: VirtualClock;
  readonly random: SeededRandom;
  links(host: Host, clock: Clock): Pick<EncryptionWorld, "members" | "exchange" | "roster">;
  echoes(from: Host, address: string, bytes: number): boolean;
  /** Gets everything that leaves an agent. */
  publish(value: unknown): void;
  beforeSet(host: Host, settings: WireguardSettings): void;
  gossip(): void;
  /** Starts the cluster network of an agent that has encryption. */
  networkOf?(host: Host, clock: Clock): Pick<EncryptionWorld, "subnet" | "stepped">;
}

export function seals(kernel: WireguardSettings | undefined): boolean {
  return kernel?.packetRules.includes("ip saddr @peers goto plain") ?? false;
}

/** A machine with its kernel, its disk and its agent. */
export class Host {
  isWanted = false;
  secrets = "first";
  hasRunBefore = false;
  hasTasks = false;
  readonly faults = new Set<"disk" | "device" | "udp" | "mtu" | "mesh" | "bug">();
  kernel: WireguardSettings | undefined;
  file = "null";
  sets = 0;
  refusal: string | undefined;
  core: Encryption | undefined;
  process: ClockView | undefined;
  private incarnation = 0;
  private changedAtMs = 0;

  constructor(
    private readonly world: Surroundings,
    readonly name: string,
    public address: string,
  ) {}

  member(): Member {
    const { name, address, incarnation, changedAtMs } = this;
    const mesh = { address, port: 1 };
    const record = { name, mesh, apiPort: 2, grpcPort: 3, voter: true, version: "1" };
    return { record, incarnation, status: this.process ? "alive" : "dead", changedAtMs };
  }

  kill(): void {
    this.changedAtMs = this.world.clock.nowMs();
    this.process?.stop();
    this.process = this.core = undefined;
    this.world.gossip();
  }

  powerOff(): void {
    this.kill();
    this.kernel = undefined;
    this.hasTasks = false;
  }

  restart(): void {
    this.kill();
    this.incarnation++;
    const clock = (this.process = this.world.clock.view());
    const { name: node, address, secrets, hasRunBefore } = this;
    const [disk, log] = [this.disk(), this.log()];
    const stored = readStored(disk, log, this.kernel !== undefined);
    clock.after(0, () => (this.hasRunBefore ||= !this.faults.has("disk")));
    if (!this.isWanted && stored === undefined) {
      this.hasTasks = true;
      return;
    }
    const lacks = (reason: string | undefined): void => {
      this.world.publish(reason);
      this.refusal = reason;
      if (reason === undefined) void this.startTask();
    };
    const [wanted, bypass] = [this.isWanted ? {} : undefined, { tcp: [22], udp: [1] }];
    const others = { ...this.world.links(this, clock), ...this.world.networkOf?.(this, clock) };
    this.core = new Encryption(
      { clock, disk, log, lacks, machine: this.machine(clock), ...others },
      { node, address, secrets, hasRunBefore, wanted, bypass, sshPort: undefined },
      stored,
    );
    void this.core.start().then(() => this.startTask());
  }

  private async startTask(): Promise<void> {
    await this.core?.beforeTaskStarts().then(
      () => (this.hasTasks = true),
      () => undefined,
    );
  }

  private log(): Log {
    const write = (...line: unknown[]): void => this.world.publish(line);
    return { debug: write, info: write, warn: write, error: write, with: () => this.log() };
  }

  private disk(): Disk {
    return {
      boot: "",
      read: () => JSON.parse(this.file) as unknown,
      write: (_, value) => {
        if (this.faults.has("disk")) throw new Error("no space left on device");
        this.file = JSON.stringify(value);
      },
      writeBehind: () => Promise.reject(new Error("not durable in time")),
    };
  }

  private machine(clock: Clock): WireguardMachine {
    const { world } = this;
    const work = (): Promise<void> => sleep(clock, world.random.between(10, 150));
    let ranges = 0;
    return {
      newKeys: () => ({ privateKey: `${"K".repeat(43)}=`, publicKey: `${world.random.hex(21)}A=` }),
      uplinkMtu: () => {
        if (this.faults.has("bug")) throw new TypeError("links is not iterable");
        return Promise.resolve(1500);
      },
      isSealed: () => Promise.resolve(seals(this.kernel)),
      hasRanges: () => (this.kernel?.ranges.length ?? 0) >= ranges,
      set: async (settings) => {
        await work();
        const isNewDevice = !this.kernel;
        world.beforeSet(this, settings);
        this.kernel = settings;
        ranges = settings.ranges.length;
        this.sets++;
        await work();
        if (this.faults.has("device")) throw new Error("no such device");
        return { isNewDevice };
      },
      remove: async () => {
        this.kernel = undefined;
        await work();
      },
      echo: async (address, bytes) => {
        const passes = world.echoes(this, address, bytes);
        await sleep(clock, passes ? 1 : 4000);
        return passes;
      },
    };
  }
}
