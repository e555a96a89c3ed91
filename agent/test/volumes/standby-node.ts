/** A node's keeper with its real driver behind real gRPC. The caller gives the master's orders. */
import { LocalDriver } from "../../src/adapters/volumes/local-driver";
import { systemClock as clock } from "../../src/adapters/system/clock";
import { systemRandom as random } from "../../src/adapters/system/random";
import { startGrpc } from "../../src/api/grpc/gate";
import { PeerClient } from "../../src/api/grpc/peer-client";
import { serve } from "../../src/api/grpc/peer-server";
import { volumeService } from "../../src/api/grpc/volume-service";
import type {
  CopyOrder,
  DataSource,
  LocalCopy,
  VolumeAnswer,
  VolumeOrder,
} from "../../src/model/volume/order";
import type { StandbyReport } from "../../src/model/volume/standby";
import type { VolumeForm } from "../../src/model/volume/volume";
import { VolumeKeeper } from "../../src/node/volume-keeper/volume-keeper";
import type { Containers } from "../../src/ports/containers";
import { TestAuthority } from "../fakes/certificates";
import { MemoryDisk } from "../fakes/memory-disk";
import { silentLog as log } from "../fakes/silent-log";

type Tasks = Pick<Containers, "list" | "pause">;

const noTasks: Tasks = { list: () => Promise.resolve([]), pause: () => Promise.resolve() };

export interface Held {
  readonly node: StandbyNode;
  readonly copy: LocalCopy;
}

export class StandbyNode {
  tasks = noTasks;
  driver!: LocalDriver;
  keeper!: VolumeKeeper;

  constructor(
    readonly name: string,
    readonly root: string,
    private readonly client: Peers,
  ) {
    this.boot();
  }

  /** Starts another agent, which knows only what the disk holds. */
  boot(): void {
    const { client, root } = this;
    this.driver = new LocalDriver({
      cluster: "standby",
      services: {} as never,
      root,
      findNamed: () => Promise.resolve(undefined),
      openArchive: () => Promise.reject(new Error("there is no archive")),
      dial: (source) => client.stream(source.node, "Read", source),
    });
    const containers: Tasks = {
      list: () => this.tasks.list(),
      pause: (id, isPaused) => this.tasks.pause(id, isPaused),
    };
    this.keeper = new VolumeKeeper({
      ...{ clock, random, driver: this.driver, disk: new MemoryDisk(clock) },
      containers: containers as Containers,
      askSource: (node, request) => client.call(node, "Round", request),
    });
  }

  /** Repeats the order until it is done, as the master does. */
  async obey(order: VolumeOrder): Promise<VolumeAnswer> {
    for (const { keeper } = this; ;) {
      const answer = await keeper.obey(order);
      if (answer.kind === "failed") throw new Error(answer.message);
      if (answer.kind !== "working") return answer;
    }
  }

  async order({ id, mark }: Pick<LocalCopy, "id" | "mark">, order: CopyOrder): Promise<Held> {
    const answer = await this.obey({ ...order, copy: id, mark, epoch: 0 });
    return { node: this, copy: ("copy" in answer ? answer.copy : undefined) as LocalCopy };
  }

  async make(
    volume: string,
    form: VolumeForm,
    { sizeMiB = 32, isStandby = false } = {},
  ): Promise<Held> {
    const wish = { kind: "make", volume, uid: "u", member: 0, sizeMiB, form, isStandby } as const;
    const made = await this.order({ id: random.hex(8), mark: "" }, wish);
    return isStandby ? made : promote(made);
  }

  async removeAll(): Promise<void> {
    for (const { id } of await this.driver.list()) await this.driver.remove(id);
  }
}

type Peers = ReturnType<typeof clientOf>;

function clientOf(...[tls, locate]: [Tls, (node: string) => [string, number]]) {
  return new PeerClient(volumeService, { tls, log }, locate);
}

type Tls = Awaited<ReturnType<TestAuthority["issue"]>>;

/** One node for each folder. `address` is a loopback address that nobody else uses. */
export async function startNodes(
  address: string,
  roots: readonly string[],
): Promise<{ readonly nodes: StandbyNode[]; close(): Promise<unknown> }> {
  const tls = await (await TestAuthority.make()).issue("n1", address);
  const ports = new Map<string, number>();
  const client = clientOf(tls, (node) => [address, ports.get(node) ?? 0]);
  const nodes = roots.map((root, index) => new StandbyNode(`n${index + 1}`, root, client));
  const refuse = () => Promise.reject(new Error("there is no master"));
  const servers = await Promise.all(
    nodes.map(async (node) => {
      const served = serve(
        volumeService,
        { Order: refuse, Ask: refuse, Round: (request) => node.keeper.sources.answer(request) },
        {
          Read: async (from, peer) => node.driver.send(await node.keeper.source(from), from, peer),
        },
      );
      const server = await startGrpc({ address, port: 0, tls, log, services: [served] });
      ports.set(node.name, server.port);
      return server;
    }),
  );
  return { nodes, close: () => Promise.all(servers.map((server) => server.close())) };
}

export function dataOf({ node, copy }: Held): Promise<string> {
  return node.driver.mount(copy);
}

export function sourceOf({ node, copy }: Held): DataSource {
  return { node: node.name, copy: copy.id, mark: copy.mark };
}

/** A takeover's order. */
export function promote({ node, copy }: Held): Promise<Held> {
  return node.order(copy, { kind: "hold", role: "current", claims: [] });
}

/** One round for all pairs of a source and its standby copy. */
export async function round(pairs: readonly (readonly [Held, Held])[]): Promise<StandbyReport> {
  const copies = pairs.map(([source, { copy }]) => {
    return { copy: copy.id, mark: copy.mark, epoch: 0, source: sourceOf(source) };
  });
  return (await pairs[0]?.[1].node.obey({
    kind: "standby",
    copies,
    atMs: Date.now(),
  })) as StandbyReport;
}
