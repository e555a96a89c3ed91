import type { Announcement } from "../../src/model/node/encryption";
import { type Clock, sleep } from "../../src/ports/clock";
import type { WireguardSettings } from "../../src/ports/wireguard";
import { SeededRandom } from "../fakes/seeded-random";
import { VirtualClock } from "../fakes/virtual-clock";
import { Host, privateMark, seals, type Surroundings } from "./encryption-host";

const callWithinMs = 3000;

/** The network, the mesh and the master around the hosts. It checks the invariants as time passes. */
export class EncryptedCluster implements Surroundings {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  hosts: Host[] = [];
  hasMaster = true;
  /** The share of messages that are lost, or arrive after their call's deadline. */
  loss = 0;
  calls = 0;
  /** Nodes learn only afterwards that a configuration has unsealed another node. */
  private wasTurnedOff = false;
  private addresses = 0;
  private readonly broken = new Set<string>();

  constructor(seed: number, size: number) {
    this.random = new SeededRandom(seed);
    for (let count = 0; count < size; count++) this.join(false).hasRunBefore = true;
  }

  newAddress(): string {
    return `10.0.0.${++this.addresses}`;
  }

  join(isWanted: boolean, like: { name?: string; address?: string } = {}): Host {
    const fresh = this.newAddress();
    const host = new Host(this, like.name ?? `n${this.addresses}`, like.address ?? fresh);
    this.hosts.push(host);
    host.isWanted = isWanted;
    host.restart();
    return host;
  }

  forget(host: Host): void {
    host.powerOff();
    this.hosts = this.hosts.filter((one) => one !== host);
  }

  deploy(isWanted: boolean, hosts: readonly Host[] = this.hosts, gapMs = 700): void {
    this.wasTurnedOff ||= !isWanted;
    for (const host of hosts) {
      host.isWanted = isWanted;
      host.restart();
      this.run(this.random.between(0, gapMs));
    }
  }

  heal(): void {
    this.hasMaster = true;
    this.loss = 0;
    for (const host of this.hosts) {
      host.faults.clear();
      if (!host.process) host.restart();
    }
    this.gossip();
  }

  run(ms: number): void {
    this.clock.runSettled(ms, () => this.hosts.length < 10 && this.checkClaims());
    this.checkClaims();
    expect([...this.broken]).toEqual([]);
  }

  /** The pairs whose tasks cannot talk, or whose two directions take different ways. */
  badPairs(): string[] {
    const routes = (a: Host, b: Host): boolean => a.kernel?.routed.includes(b.address) ?? false;
    const works = (a: Host, b: Host): boolean =>
      routes(a, b) ? routes(b, a) && this.tunnels(a, b, 1420) : !seals(b.kernel);
    return this.hosts.flatMap((a) =>
      this.hosts.filter((b) => a !== b && !works(a, b)).map((b) => `${a.name} to ${b.name}`),
    );
  }

  gossip(): void {
    for (const { process, core } of this.hosts) process?.after(50, () => void core?.update());
  }

  publish(value: unknown): void {
    if (JSON.stringify([value]).includes(privateMark)) this.broken.add("a private key has leaked");
  }

  beforeSet({ name, kernel, isWanted }: Host, next: WireguardSettings): void {
    if (!isWanted || !seals(kernel)) return;
    if (!seals(next)) this.broken.add(`${name} has unsealed itself`);
    const dropped = kernel?.routed.filter((address) => !next.routed.includes(address));
    for (const peer of this.hosts)
      if (dropped?.includes(peer.address)) this.broken.add(`${name} exposes ${peer.name}`);
  }

  echoes(from: Host, address: string, bytes: number): boolean {
    const to = this.hosts.find((one) => one.address === address);
    return !!to?.core && this.tunnels(from, to, bytes);
  }

  links(host: Host, clock: Clock): ReturnType<Surroundings["links"]> {
    return {
      members: () => (host.faults.has("mesh") ? [] : this.hosts.map((one) => one.member())),
      exchange: (name, own) => {
        this.publish(own);
        const to = this.hosts.find((one) => one.name === name);
        const process = to?.process;
        return this.call(clock, async (): Promise<Announcement> => {
          if (!process || to.process !== process) throw new Error("connection refused");
          // A machine without power repeats no packet.
          if (!this.hosts.includes(host) || host.address !== own.address) throw new Error("lost");
          return to.core?.exchange(host.name, own) ?? { address: to.address, stage: "off" };
        });
      },
      roster: () =>
        this.call(clock, () =>
          this.hasMaster
            ? Promise.resolve(Object.fromEntries(this.hosts.map((one) => [one.name, one.address])))
            : Promise.reject(new Error("no master is known")),
        ),
    };
  }

  protected call<T>(caller: Clock, serve: () => Promise<T>): Promise<T> {
    const delayMs = (): number => this.random.between(1, this.random.chance(this.loss) ? 9000 : 30);
    this.calls++;
    return new Promise((resolve, reject) => {
      caller.after(callWithinMs, () => reject(new Error("deadline exceeded")));
      if (this.random.chance(this.loss / 2)) return;
      const answer = sleep(this.clock, delayMs()).then(serve);
      const reply = (value: unknown): void => {
        this.publish(value);
        caller.after(delayMs(), () => resolve(answer));
      };
      answer.then(reply, reply);
    });
  }

  private tunnels(a: Host, b: Host, bytes: number): boolean {
    const accepts = ({ faults, kernel }: Host, peer: Host): boolean =>
      !faults.has("udp") &&
      !faults.has("device") &&
      !(faults.has("mtu") && bytes > 1330) &&
      !!kernel?.device.peers.some(
        (one) => one.address === peer.address && one.publicKey === peer.kernel?.device.publicKey,
      );
    return accepts(a, b) && accepts(b, a);
  }

  private checkClaims(): void {
    if (this.wasTurnedOff) return;
    const open = this.hosts.find(({ hasTasks, kernel }) => hasTasks && !seals(kernel));
    if (!open) return;
    const claims = this.hosts.find(({ core }) => core?.view()?.state === "encrypted");
    if (claims) this.broken.add(`${claims.name} says "encrypted", but ${open.name} is open`);
  }
}
