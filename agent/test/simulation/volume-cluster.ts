import {
  type JobInput,
  jobSchema,
  toJobSpec,
  type VolumeAction,
  type VolumeInput,
  type VolumeMemberView,
  volumeSchema,
} from "../../src/contract/index";
import type { JobsCommands } from "../../src/frameworks/jobs/commands";
import type { VolumesCommands } from "../../src/frameworks/volumes/commands";
import { jobsFramework } from "../../src/frameworks/jobs/jobs";
import { backupJobs } from "../../src/frameworks/volumes/backup-jobs";
import { volumesFramework } from "../../src/frameworks/volumes/volumes";
import { membershipPresets } from "../../src/cluster/membership/options";
import { readStored } from "../../src/model/definition/read";
import type { ServiceSpec } from "../../src/model/service";
import { volumeFields } from "../../src/model/volume/volume";
import type { MoreParts } from "./cluster-agent";
import type { Clock } from "../../src/ports/clock";
import type { Containers } from "../../src/ports/containers";
import { VolumeKeeper } from "../../src/node/volume-keeper/volume-keeper";
import type { DataSource } from "../../src/model/volume/order";
import { MemoryStorageDriver } from "../fakes/memory-storage";
import { MemoryDriver } from "../fakes/memory-volumes";
import { serviceSpec } from "../samples/specs";
import type { Life } from "./cluster-process";
import { type ClusterOptions, ClusterWorld } from "./cluster-world";
import { VolumeRules } from "./volume-rules";

const answerWithinMs = 10_000;
/** Heartbeats and gossip would take most of the processor's time, and have simulations of their own. */
export const slowTiming = {
  election: { heartbeatMs: 800, leaseMs: 2400, timeoutMinMs: 2800, timeoutMaxMs: 4500 },
  membership: { ...membershipPresets.wan, gossipIntervalMs: 1000 },
};

export function mounting(
  name: string,
  volumes: readonly string[],
  more: Partial<ServiceSpec> = {},
): ServiceSpec {
  return serviceSpec(name, {
    instances: 1,
    volumes: volumes.map((volume) => ({ volume, target: `/${volume}` })),
    ...more,
  });
}

/** A simulated cluster whose nodes keep volumes. */
export class VolumeCluster {
  readonly world: ClusterWorld;
  readonly rules: VolumeRules;
  /** The share of orders that arrive once more, up to a minute later. */
  repeated = 0;
  private readonly keepers = new Map<string, { keeper: VolumeKeeper; life: Life }>();

  constructor(seed: number | string, nodes = 4, more: Partial<ClusterOptions> = {}) {
    this.world = new ClusterWorld({ seed, nodes, timing: slowTiming, ...more });
    this.world.equip = (...process) => this.equip(...process);
    this.rules = new VolumeRules(this.world);
  }

  get volumes(): VolumesCommands {
    return this.world.masterControl().commandsOf(volumesFramework);
  }

  get jobs(): JobsCommands {
    return this.world.masterControl().commandsOf(jobsFramework);
  }

  async start(): Promise<this> {
    await this.world.startAll();
    await this.until(
      "all nodes",
      () => this.world.masterControl().supplyOf("volumes").nodes.length === this.world.names.length,
    );
    await this.until("the master to read the store", () => [
      this.jobs.jobs(),
      this.volumes.volumes(),
    ]);
    return this;
  }

  async declare(name: string, more: Partial<VolumeInput> = {}): Promise<void> {
    const asked = volumeSchema.parse({ name, sizeMiB: 100, ...more });
    await this.world.settled(
      this.volumes.putVolume(
        readStored(volumeFields, asked),
        backupJobs(asked, () => "digest"),
      ),
    );
  }

  async putJob(job: JobInput): Promise<void> {
    await this.world.settled(this.jobs.putJob(toJobSpec(jobSchema.parse(job), () => "digest")));
  }

  async act(name: string, action: VolumeAction): Promise<void> {
    if (action.action === "replace") this.rules.replacedByHand.add(`${name}/${action.member ?? 0}`);
    await this.world.settled(this.volumes.actOnVolume(name, action));
  }

  /** Boots a machine that is off with an empty disk. */
  reinstall(node: string): void {
    const machine = this.world.machine(node);
    for (const [key, { source }] of this.rules.confirmed)
      if (machine.volumes.data.has(source)) this.rules.confirmed.delete(key);
    machine.reinstall();
    this.world.powerOn(node);
  }

  member(name: string, number = 0): VolumeMemberView {
    const found = this.volumes.volume(name).members[number];
    if (!found) throw new Error(`volume ${name} has no member ${number}`);
    return found;
  }

  async pass(ms: number): Promise<void> {
    await this.world.advance(ms);
    this.rules.check();
  }

  /** Waits until `holds` neither throws nor returns false. */
  async until(what: string, holds: () => unknown, withinMs?: number): Promise<void> {
    await this.world.waitFor(what, holds, withinMs).finally(() => this.rules.check());
  }

  /** Waits until all services run and no volume has anything left to do. */
  settled(withinMs?: number): Promise<void> {
    const look = (): void => {
      const open = [
        ...this.world
          .services()
          .services()
          .filter(({ phase }) => phase !== "running")
          .map(({ spec, problem }) => [spec.name, problem]),
        ...this.volumes
          .volumes()
          .flatMap(({ members }) =>
            members.filter(
              ({ state, problem }) =>
                problem ?? !["claimed", "free", "pending", "kept"].includes(state),
            ),
          ),
        ...this.volumes.volumes().flatMap(({ drill }) => drill?.doing ?? []),
        ...this.rules.remains(),
      ];
      if (open.length > 0) throw new Error(JSON.stringify(open));
    };
    return this.until("everything to settle", look, withinMs);
  }

  private equip(name: string, life: Life, clock: Clock): MoreParts {
    const { world } = this;
    const machine = world.machine(name);
    const { call } = life.guard({ call: this.call.bind(this) });
    const { storage } = this.rules;
    const read = async (from: DataSource, round?: string): Promise<number> => {
      const { id } = await call(name, from.node, { ask: (keeper) => keeper.source(from) });
      if (round)
        return (
          world.machine(from.node).volumes.cuts.get(`${id}/${round}`) ??
          Promise.reject(new Error("the round is over"))
        );
      const source = [id, from.snapshot ?? []].flat().join("/");
      return this.rules.dataOf(world.machine(from.node), source).get(source) ?? NaN;
    };
    const driver = new MemoryDriver({
      clock,
      disk: machine.volumes,
      shared: new MemoryStorageDriver({ clock, disk: machine.volumes, storage, read }),
      isFull: () => machine.disk.failing,
      broken: (rule) => this.rules.broken.push(rule),
      read,
    });
    const random = world.random.fork(`volumes of ${name} at ${world.clock.nowMs()}`);
    const keeper = new VolumeKeeper({
      clock,
      random,
      driver,
      disk: machine.disk,
      askSource: (node, request) =>
        call(name, node, { ask: (there) => there.sources.answer(request), workMs: 20_000 }),
      containers: life.guard<Containers>(machine.engine),
    });
    this.keepers.set(name, { keeper, life });
    keeper.start();
    return {
      volumes: keeper.tasks,
      askMember: (node, question) =>
        call(name, node, {
          ask: () => world.node(node)?.answer(question) ?? Promise.reject(new Error("no agent")),
          workMs: question.timeoutMs,
        }),
      orderVolume: (node, order) => {
        this.rules.ordered(order);
        const send = () =>
          call(name, node, {
            ask: (there) => there.obey(JSON.parse(JSON.stringify(order)) as typeof order),
          });
        const addressed = this.keepers.get(node);
        if (random.chance(this.repeated))
          clock.after(random.between(0, 60_000), () => {
            if (addressed?.life.lives) send().catch(() => undefined);
          });
        return send();
      },
    };
  }

  /** The request or its answer may be lost. */
  private call<T>(
    from: string,
    to: string,
    { ask, workMs = 0 }: { ask: (keeper: VolumeKeeper) => Promise<T>; workMs?: number },
  ): Promise<T> {
    const { clock, roads } = this.world;
    const travel = (arrive: () => void) =>
      clock.after(1, () => {
        if (roads.reach(from, to) === "open") arrive();
      });
    return new Promise((resolve, reject) => {
      const deadline = clock.after(answerWithinMs + workMs, () => reject(new Error("no answer")));
      const answer = (result: T): void => {
        deadline.cancel();
        resolve(result);
      };
      travel(() => {
        const there = this.keepers.get(to);
        if (!there?.life.lives) reject(new Error("connection refused"));
        else
          there.life.run(
            () => void ask(there.keeper).then((result) => travel(() => answer(result)), reject),
          );
      });
    });
  }
}
