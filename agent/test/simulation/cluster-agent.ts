import { type FrameworkAdapters, frameworksWith, readAhead } from "../../src/frameworks/built-in";
import type { Catalog } from "../../src/ports/catalog";
import type { Containers } from "../../src/ports/containers";
import type { Clock } from "../../src/ports/clock";
import type { MeshTransport } from "../../src/ports/mesh-transport";
import type { Store } from "../../src/ports/store";
import type { Endpoint } from "../../src/model/mesh/endpoint";
import type { NodeOptions } from "../../src/runtime/options";
import { CoveyNode, type NodeWorld } from "../../src/runtime/node";
import { absentAdapters } from "../fakes/framework-adapters";
import { RecordedNotices } from "../fakes/recorded-notices";
import type { SeededRandom } from "../fakes/seeded-random";
import type { SimulatedNetwork } from "../fakes/simulated-network";
import type { ClusterInvariants } from "./cluster-invariants";
import type { ClusterLinks, LinkEnd } from "./cluster-links";
import type { Machine } from "./cluster-machine";
import { foundingKey } from "./cluster-options";
import { EpochClock, Life, traceLog } from "./cluster-process";

/** The world of a simulated agent. */
export interface Surroundings {
  readonly name: string;
  /** Of this life. */
  readonly random: SeededRandom;
  readonly machine: Machine;
  /** Where its mesh listens. */
  readonly endpoint: Endpoint;
  readonly network: SimulatedNetwork;
  readonly links: ClusterLinks;
  readonly catalog: Catalog;
  store(clock: Clock): Store;
  resolve(host: string): string;
  readonly invariants: Pick<ClusterInvariants, "line" | "ran">;
  readonly options: NodeOptions;
  /** Further parts of the node, for this process. */
  more?(life: Life, clock: Clock): MoreParts | undefined;
}

export type MoreParts = Partial<Pick<NodeWorld, "volumes" | "notifier"> & FrameworkAdapters>;

/**
 * One process of a real agent. Its messages and timers end with it, and wait while it is stalled.
 */
export class ClusterAgent {
  readonly node: CoveyNode;
  readonly life: Life;
  readonly clock: EpochClock;
  readonly transport: MeshTransport;
  readonly end: LinkEnd;

  constructor(around: Surroundings) {
    const { name, invariants, machine, links } = around;
    const ran = (): void => invariants.ran(name);
    const life = new Life(ran);
    this.life = life;
    this.clock = new EpochClock(machine.time, ran);
    const transport = around.network.open(name, around.endpoint);
    transport.useKeys([foundingKey]);
    this.transport = transport;
    this.end = {
      node: name,
      get lives() {
        return life.lives;
      },
      run: (work) => life.run(work),
    };
    const more = around.more?.(life, this.clock);
    const catalog = life.guard(around.catalog);
    this.node = new CoveyNode(
      {
        ...more,
        readAhead,
        frameworks: frameworksWith({ ...absentAdapters, catalog, ...more }),
        clock: this.clock,
        random: around.random,
        log: traceLog((level, message, fields) => invariants.line(name, level, message, fields)),
        disk: machine.disk,
        transport: {
          send: (to, packet) => transport.send(to, packet),
          sendStream: (to, packet) => transport.sendStream(to, packet),
          onPacket: (receive) => transport.onPacket(life.heard(receive)),
          useKeys: (keys) => transport.useKeys(keys),
          close: () => transport.close(),
        },
        containers: life.guard<Containers>(machine.engine),
        prober: life.guard(machine.prober()),
        catalog,
        notifier: more?.notifier ?? new RecordedNotices(),
        store: life.guard(around.store(this.clock)),
        gate: links.gate(this.end, around.endpoint.address),
        dialer: links.dialer(this.end),
        resolver: life.guard({
          resolve: (host: string) => Promise.resolve([around.resolve(host)]),
        }),
      },
      around.options,
    );
  }
}
