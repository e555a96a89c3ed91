import { defaultElection, type ElectionTiming } from "../../src/cluster/election/options";
import type { Electorate } from "../../src/model/mesh/electorate";
import type { Endpoint } from "../../src/model/mesh/endpoint";
import type { MeshTransport } from "../../src/ports/mesh-transport";
import { ElectionDriver } from "../../src/runtime/election-driver";
import { SeededRandom } from "../fakes/seeded-random";
import type { NetworkFaults } from "../fakes/simulated-network";
import { quietNetwork, SimulatedNetwork } from "../fakes/simulated-network";
import { VirtualClock, stepUntil } from "../fakes/virtual-clock";
import { MemoryDisk } from "../fakes/memory-disk";
import { EpochClock, traceLog } from "./cluster-process";
import { Violation } from "./invariants";
import { MachineClock } from "./machine-clock";

export interface ElectionWorldOptions {
  readonly seed: number | string;
  readonly voters: number;
  /** Further nodes that are not voters yet; default 0. */
  readonly others?: number;
  readonly faults?: NetworkFaults;
  readonly timing?: ElectionTiming;
}

interface Voter {
  readonly driver: ElectionDriver;
  readonly clock: EpochClock;
  readonly transport: MeshTransport;
}

const silentLog = traceLog(() => undefined);

/**
 * Voters without mesh and master: thousands of elections take seconds. They run
 * `runtime/election-driver.ts`, as agents do. Checks after every event that two masters never act at
 * once.
 */
export class ElectionWorld {
  readonly clock = new VirtualClock();
  readonly random: SeededRandom;
  readonly network: SimulatedNetwork;
  readonly names: readonly string[];
  readonly declared: readonly string[];
  /** When the last master was elected, by `clock`. */
  tookOfficeAtMs = -Infinity;
  depositions = 0;
  lapses = 0;
  private readonly voters = new Map<string, Voter>();
  private readonly disks = new Map<string, MemoryDisk>();
  private readonly times = new Map<string, MachineClock>();
  private readonly masterOfTerm = new Map<number, string>();
  private lives = 0;

  constructor(private readonly options: ElectionWorldOptions) {
    this.random = new SeededRandom(options.seed);
    const count = options.voters + (options.others ?? 0);
    const faults = options.faults ?? quietNetwork;
    this.network = new SimulatedNetwork(this.clock, this.random.fork("network"), faults);
    this.names = Array.from({ length: count }, (_, index) => `n${index + 1}`);
    this.declared = this.names.slice(0, options.voters);
    for (const name of this.names) this.start(name);
  }

  start(name: string): void {
    if (this.voters.has(name)) return;
    const clock = new EpochClock(this.timeOf(name), () => this.check());
    const transport = this.network.open(name, this.endpointOf(name));
    const driver = new ElectionDriver(
      {
        clock,
        random: this.random.fork(`${name}#${++this.lives}`),
        disk: this.diskOf(name),
        log: silentLog,
        send: (to, election) => transport.send(this.endpointOf(to), { from: name, election }),
      },
      { ...this.timing, voters: this.declared, self: name, knownTerm: 0 },
      {
        elected: (term) => this.elected(name, term),
        lapsed: () => (this.lapses += 1),
        resumed: () => undefined,
        deposed: () => (this.depositions += 1),
        following: () => undefined,
        electorate: () => undefined,
      },
    );
    transport.onPacket(({ from, election }) => {
      if (election) driver.receive(from, election);
      this.check();
    });
    this.voters.set(name, { driver, clock, transport });
    driver.start();
  }

  /** Ends the process at once, as by SIGKILL. Its disk stays. */
  kill(name: string): void {
    const voter = this.voters.get(name);
    if (!voter) return;
    voter.clock.cut();
    voter.driver.stop();
    void voter.transport.close();
    this.network.resume(name);
    this.voters.delete(name);
  }

  /** Cuts the machine's power. The disk loses what it had only reported as written. */
  powerOff(name: string): void {
    this.kill(name);
    this.diskOf(name).losePower();
  }

  /** Stalls the event loop. Afterwards timers run before messages are read, as in Node.js. */
  stall(name: string, ms: number): void {
    const voter = this.voters.get(name);
    if (!voter || voter.clock.stalled) return;
    voter.clock.pause();
    this.network.pause(name);
    this.clock.after(ms, () => {
      voter.clock.resume();
      if (this.voters.get(name) === voter) this.network.resume(name);
    });
  }

  /** The acting master. */
  master(): string | undefined {
    return this.acting()[0];
  }

  /** For a running node. */
  driverOf(name: string): ElectionDriver {
    const voter = this.voters.get(name);
    if (!voter) throw new Error(`${name} does not run`);
    return voter.driver;
  }

  /** The acting master's electorate; undefined without a master. */
  electorate(): Electorate | undefined {
    const master = this.master();
    return master === undefined ? undefined : this.driverOf(master).electorate;
  }

  termOf(name: string): number {
    return this.voters.get(name)?.driver.term ?? 0;
  }

  timeOf(name: string): MachineClock {
    const time = this.times.get(name) ?? new MachineClock(this.clock);
    this.times.set(name, time);
    return time;
  }

  diskOf(name: string): MemoryDisk {
    const disk = this.disks.get(name) ?? new MemoryDisk(this.clock);
    this.disks.set(name, disk);
    return disk;
  }

  advance(ms: number): void {
    this.clock.advance(ms);
  }

  /** @throws Error if the condition does not hold in time. */
  advanceUntil(holds: () => boolean, limitMs: number): void {
    if (!holds() && stepUntil(this.clock, holds, limitMs) === undefined)
      throw new Error(`never within ${limitMs} ms`);
  }

  get timing(): ElectionTiming {
    return this.options.timing ?? defaultElection;
  }

  private acting(): string[] {
    return [...this.voters].filter(([, { driver }]) => driver.mayAct).map(([name]) => name);
  }

  private elected(name: string, term: number): void {
    const before = this.masterOfTerm.get(term);
    if (before !== undefined)
      throw new Violation(`term ${term} has two masters: ${before} and ${name}`);
    this.masterOfTerm.set(term, name);
    this.tookOfficeAtMs = this.clock.nowMs();
  }

  private check(): void {
    const acting = this.acting();
    if (acting.length > 1)
      throw new Violation(`at ${this.clock.nowMs()} ms: ${acting.join(" and ")} both act`);
  }

  private endpointOf(name: string): Endpoint {
    return { address: `10.0.0.${this.names.indexOf(name) + 1}`, port: 7442 };
  }
}
