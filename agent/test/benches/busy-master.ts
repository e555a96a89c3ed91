import type { AgentStream, AgentStreamHandlers, MasterDialer } from "../../src/ports/master-link";
import { Attachment } from "../../src/runtime/attachment";
import { MemoryDisk } from "../fakes/memory-disk";
import { SeededRandom } from "../fakes/seeded-random";
import { silentLog } from "../fakes/silent-log";
import { VirtualClock } from "../fakes/virtual-clock";
import { nodeInfo } from "../samples/specs";

export const master = { term: 2, name: "m", address: "10.0.0.1", apiPort: 7440, grpcPort: 7441 };

interface Handshake {
  readonly handlers: AgentStreamHandlers;
  readonly untilMs: number;
  leftMs: number;
}

/**
 * A master with one core, which works on all handshakes in turn, a little on each. An agent gives
 * up a dial after 3 s, unless it has more patience.
 */
export class BusyMaster implements MasterDialer {
  dials = 0;
  readonly attachedAtMs: number[] = [];
  private readonly open = new Set<Handshake>();

  constructor(
    private readonly clock: VirtualClock,
    private readonly handshakeMs: number,
  ) {}

  dial(
    _address: string,
    _port: number,
    handlers: AgentStreamHandlers,
    patienceMs = 0,
  ): AgentStream {
    this.dials++;
    const untilMs = this.clock.nowMs() + Math.max(3000, patienceMs);
    const one = { handlers, untilMs, leftMs: this.handshakeMs };
    this.open.add(one);
    return { send: () => undefined, close: () => void this.open.delete(one) };
  }

  askKeys(): Promise<never> {
    return Promise.reject(new Error("not asked here"));
  }

  work(forMs: number): void {
    const shareMs = forMs / this.open.size;
    for (const one of this.open) {
      one.leftMs -= shareMs;
      if (one.leftMs <= 0) {
        this.open.delete(one);
        this.attachedAtMs.push(this.clock.nowMs());
        one.handlers.message({ kind: "attached", term: master.term });
      } else if (this.clock.nowMs() >= one.untilMs) {
        this.open.delete(one);
        one.handlers.closed("did not answer in time");
      }
    }
  }
}

interface FailOver {
  readonly tookMs: number;
  readonly dials: number;
  readonly attachedAtMs: readonly number[];
}

/** Lets all agents follow a busy master, until they are attached. */
export function failOver(agents: number, handshakeMs: number): FailOver {
  const clock = new VirtualClock();
  const random = new SeededRandom(1);
  const busy = new BusyMaster(clock, handshakeMs);
  const disk = new MemoryDisk(clock);
  const source = { members: () => agents, tasks: () => [], obey: () => undefined };
  for (let index = 0; index < agents; index++) {
    const info = nodeInfo(`n${index}`);
    const world = { clock, random, dialer: busy, disk, log: silentLog };
    const attachment = new Attachment(world, { ...source, info: () => info });
    attachment.start();
    attachment.follow(master);
  }
  const stepMs = 5;
  let tookMs = 0;
  for (; busy.attachedAtMs.length < agents && tookMs < 600_000; tookMs += stepMs) {
    clock.advance(stepMs);
    busy.work(stepMs);
  }
  return { tookMs, dials: busy.dials, attachedAtMs: busy.attachedAtMs };
}
