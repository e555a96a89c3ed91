import { wireguard } from "../../model/node/wireguard";
import { type Clock, sleep } from "../../ports/clock";
import type { WireguardMachine } from "../../ports/wireguard";
import type { Peer } from "./known-peers";

/** WireGuard needs up to 15 s to replace a session that the peer has lost. */
const confirmedAfter = 5;
const attemptEveryMs = 5000;
/**
 * Two handshakes that cross each other both fail, and WireGuard begins the next one after 5 s. Probes
 * at the same pace would make those cross too. So the node with the greater address waits longer.
 */
const yieldsForMs = 500;
/** They fit into paths of 1480, 1450, 1400, 1360, 1280 and 1080 bytes, and into any path. */
const smallerMtus = [1400, 1370, 1320, 1280, 1200, 1000, wireguard.mtu.least];

/** `fitting`: the largest packet that passes. undefined: none does. */
export interface PathFault {
  readonly fitting: number | undefined;
}

interface Path {
  /** The result holds for this key and MTU. */
  readonly terms: string;
  isReached: boolean;
  fault?: PathFault | undefined;
  test?: Promise<void> | undefined;
}

interface ProbesWorld extends Pick<WireguardMachine, "echo"> {
  readonly clock: Clock;
  /** This node's own. */
  readonly address: string;
  /** Called after each lost probe, and when a peer is reached at last. */
  readonly changed: (isLost: boolean) => void;
}

/** Gossip bypasses the tunnel and cannot see it fail, so each node sends packets of full size through it. */
export class Probes {
  private paths = new Map<string, Path>();
  private mtu = 0;
  private turn = 0;

  constructor(private readonly world: ProbesWorld) {}

  isReached({ said }: Peer): boolean {
    return this.paths.get(said.address)?.isReached ?? false;
  }

  faultOf({ said }: Peer): PathFault | undefined {
    return this.paths.get(said.address)?.fault;
  }

  /** Tests each path that is new or has changed. */
  follow(peers: readonly Peer[], mtu: number): void {
    const before = this.paths;
    this.mtu = mtu;
    this.paths = new Map();
    for (const { said, isUp } of peers) {
      if (!isUp || said.publicKey === undefined) continue;
      const terms = `${said.publicKey} ${mtu}`;
      const known = before.get(said.address);
      const path = known?.terms === terms ? known : { terms, isReached: false };
      this.paths.set(said.address, path);
      if (path !== known) void this.test(said.address, path);
    }
  }

  /** Tests the failed paths and at every second call one other. An idle node's work must stay small in any cluster. */
  testSome(): void {
    const next = (this.turn++ / 2) % this.paths.size;
    for (const [index, [address, path]] of [...this.paths].entries())
      if (index === next || !path.isReached) void this.test(address, path);
  }

  /** Resolves when each path has passed, or has failed often enough. */
  async testAll(): Promise<void> {
    await Promise.all([...this.paths].map(([address, path]) => this.test(address, path)));
  }

  private test(address: string, path: Path): Promise<void> {
    return (path.test ??= this.judge(address, path).finally(() => (path.test = undefined)));
  }

  private async judge(address: string, path: Path): Promise<void> {
    const { clock, echo, changed } = this.world;
    const everyMs = attemptEveryMs + (this.world.address > address ? yieldsForMs : 0);
    for (let attempt = 1; this.paths.get(address) === path; attempt++) {
      const [wasReached, startMs] = [path.isReached, clock.nowMs()];
      const isLast = attempt === confirmedAfter || path.fault !== undefined;
      const sizes = [this.mtu, ...smallerMtus.filter((size) => isLast && size < this.mtu)];
      const passed = await Promise.all(sizes.map((size) => echo(address, size)));
      path.isReached = passed[0] === true;
      if (isLast)
        path.fault = path.isReached ? undefined : { fitting: sizes[passed.indexOf(true)] };
      if (!(wasReached && path.isReached)) changed(!path.isReached);
      if (isLast || path.isReached) return;
      await sleep(clock, Math.max(0, startMs + everyMs - clock.nowMs()));
    }
  }
}
