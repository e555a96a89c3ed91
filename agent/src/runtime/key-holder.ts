import { type KeyRing, readKeyRing } from "../model/mesh/key-ring";
import { type Clock, every, type Timer } from "../ports/clock";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";
import type { AgentGate, MasterDialer } from "../ports/master-link";
import type { MeshTransport } from "../ports/mesh-transport";

const file = "keys";
/** While no member answers, one node is asked for the keys this often. */
const askEveryMs = 3000;

export interface KeyHolderWorld {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly log: Log;
  readonly transport: Pick<MeshTransport, "useKeys">;
  readonly gate: Pick<AgentGate, "tellKeys">;
  readonly dialer: Pick<MasterDialer, "askKeys">;
}

export interface KeyHolderOptions {
  /** The keys in the configuration, with which the cluster was founded. */
  readonly founding: readonly string[];
  readonly grpcPort: number;
}

/**
 * The mesh's keys on this node. Keys from the master replace those of the configuration. A node
 * that was unavailable during a rotation, or was installed later with the founding keys, can talk
 * to no member. It then asks the other nodes for the keys over gRPC, which needs only its
 * certificate.
 */
export class KeyHolder {
  /** The keys of the configuration. */
  readonly founding: KeyRing;
  private held: KeyRing;
  private timer: Timer | undefined;
  private stopped = false;
  private asked = 0;
  private hasLogged = false;

  constructor(
    private readonly world: KeyHolderWorld,
    private readonly options: KeyHolderOptions,
  ) {
    this.founding = { version: 0, keys: options.founding, step: undefined };
    this.held = this.founding;
    const stored = this.read();
    if (stored) this.use(stored);
    world.gate.tellKeys(() => this.held);
  }

  /**
   * `isAlone`: the cluster has other nodes, and none answers. `others`: their addresses or DNS
   * names.
   */
  start(isAlone: () => boolean, others: () => readonly string[]): void {
    this.timer = every(this.world.clock, askEveryMs, () => {
      const all = others();
      const next = all[this.asked++ % Math.max(1, all.length)];
      if (isAlone() && next) this.ask(next);
    });
  }

  stop(): void {
    this.stopped = true;
    this.timer?.cancel();
  }

  /** Returns true if this key ring, or a newer one, is on disk and in use. */
  take(ring: KeyRing): boolean {
    if (this.stopped) return false;
    if (ring.version <= this.held.version) return true;
    try {
      this.world.disk.write(file, ring);
    } catch (error) {
      if (!this.hasLogged)
        this.world.log.error("cannot write the mesh's new keys to disk: the old ones stay in use", {
          error: String(error),
        });
      this.hasLogged = true;
      return false;
    }
    this.hasLogged = false;
    this.use(ring);
    return true;
  }

  private use(ring: KeyRing): void {
    this.held = ring;
    this.world.transport.useKeys(ring.keys);
    this.world.log.info("using the mesh's keys", { version: ring.version, step: ring.step });
  }

  private ask(address: string): void {
    const { dialer, log } = this.world;
    dialer.askKeys(address, this.options.grpcPort).then(
      (ring) => void this.take(ring),
      (error: unknown) => log.debug("this node gave no keys", { address, error: String(error) }),
    );
  }

  /**
   * Without the file the node starts with the founding keys, and asks for others if those are
   * outdated.
   */
  private read(): KeyRing | undefined {
    try {
      const stored = this.world.disk.read(file);
      const ring = readKeyRing(stored);
      if (stored === undefined || ring) return ring;
      this.world.log.error(
        "the file with the mesh's keys holds no keys: starting with the configured ones",
      );
    } catch (error) {
      this.world.log.error(
        "the mesh's keys on disk are unreadable: starting with the configured ones",
        {
          error: String(error),
        },
      );
    }
    return undefined;
  }
}
