import type { Clock } from "../../src/ports/clock";
import type { FoundContainer } from "../../src/ports/containers";
import type { ProbeFault, Prober } from "../../src/ports/prober";
import { MemoryContainers } from "../fakes/memory-containers";
import { MemoryDisk } from "../fakes/memory-disk";
import { MemoryVolumes } from "../fakes/memory-volumes";
import { EpochClock } from "./cluster-process";
import { MachineClock } from "./machine-clock";

/** Roughly the times of Docker 20. */
const dockerMs = {
  list: 5,
  look: 2,
  ensureImage: 5,
  create: 30,
  start: 120,
  stop: 40,
  remove: 25,
  ping: 2,
};
/** From the start of a container until its process listens. */
const listensAfterMs = 300;

/**
 * A machine. Disk and engine outlive the agent; disk and stopped containers survive a power
 * failure.
 */
export class Machine {
  readonly disk: MemoryDisk;
  readonly volumes = new MemoryVolumes();
  readonly engine: MemoryContainers;
  /** The clock of the agent and the engine. */
  readonly time: MachineClock;
  up = true;
  /** What a check finds wrong with a container that listens. */
  faultOf: (container: FoundContainer) => ProbeFault | undefined = () => undefined;
  private readonly clock: EpochClock;

  constructor(
    readonly name: string,
    readonly address: string,
    clock: Clock,
  ) {
    this.disk = new MemoryDisk(clock);
    this.time = new MachineClock(clock);
    this.clock = new EpochClock(this.time);
    this.engine = new MemoryContainers({ clock: this.clock, latencyMs: dockerMs });
  }

  powerOff(): void {
    this.up = false;
    this.disk.losePower();
    this.engine.losePower();
    this.volumes.mounted.clear();
    this.volumes.clients.clear();
    this.clock.cut();
  }

  /** Containers exist but none runs, as the agent sets no restart policy. */
  powerOn(): void {
    this.engine.fault = undefined;
    for (const { spec, state } of this.engine.all())
      if (state === "running") this.engine.exit(spec.id, { exitCode: 137 });
    this.up = true;
  }

  /** Gives a machine that is off an empty disk. */
  reinstall(): void {
    this.disk.erase();
    for (const { spec } of this.engine.all()) this.engine.vanish(spec.id);
    this.volumes.records.clear();
    this.volumes.data.clear();
  }

  mendDocker(): void {
    this.engine.restart();
  }

  running(): FoundContainer[] {
    const { endedUnseen } = this.engine;
    return this.engine.all().filter(({ id, state }) => state === "running" && !endedUnseen.has(id));
  }

  /** Ends a task's process. The engine notices it later, as Docker does after containerd. */
  processEnds(taskId: string, seenAfterMs: number): void {
    this.engine.exitUnseen(taskId, 1);
    this.clock.after(seenAfterMs, () => {
      const left = this.engine.all().find(({ spec }) => spec.id === taskId);
      if (left?.state === "running") this.engine.exit(taskId, { exitCode: 1 });
    });
  }

  /** Whether something answers on this port now. */
  listens(port: number): boolean {
    return this.listenerAt(port) !== undefined;
  }

  private listenerAt(port: number): FoundContainer | undefined {
    return this.running().find(
      ({ spec, startedAtMs }) =>
        spec.ports.some(({ hostPort }) => hostPort === port) &&
        this.clock.wallMs() - (startedAtMs ?? Infinity) >= listensAfterMs,
    );
  }

  /** Asks this machine's own ports. */
  prober(): Prober {
    const probe = (_address: string, port: number): Promise<ProbeFault | undefined> =>
      new Promise((resolve) => {
        this.clock.after(1, () => {
          const container = this.listenerAt(port);
          resolve(container ? this.faultOf(container) : "connection refused");
        });
      });
    return { http: probe, tcp: probe, grpc: probe };
  }
}
