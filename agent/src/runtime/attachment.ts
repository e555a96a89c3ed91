import { backOffMs } from "../model/back-off";
import type { MasterRecord } from "../model/mesh/member";
import type { NodeInfo } from "../model/node/node-info";
import { removedWords } from "../model/node/revocation";
import { slowestAttachMs } from "../model/node/slowest-attach";
import type { Clock, Timer } from "../ports/clock";
import type { Disk } from "../ports/disk";
import type { Log } from "../ports/log";
import type {
  AgentMessage,
  AgentStream,
  AgentStreamHandlers,
  MasterDialer,
  MasterMessage,
} from "../ports/master-link";
import type { Random } from "../ports/random";
import type { TaskRecord } from "../model/task/task";
import { ReservedCopy } from "./reserved-copy";

const retries = { firstMs: 100, maxMs: 2000 };
/**
 * Each agent that connects costs a new master some milliseconds of a core, and the master works on
 * all of them in turn. If thousands connected at once, all would time out. So each agent waits a
 * random time, at most 3 ms for each member, and twice as long after each failure.
 */
const spreadPerMember = 0.03;
const longestSpreadMs = 30_000;
/**
 * After a change of master, or of this node's address, some seconds without a master are normal.
 */
const reportAfterMs = 10_000;
const repeatMs = 60_000;

export interface AttachmentSource {
  info(): NodeInfo;
  /** How many agents connect to the same master. */
  members(): number;
  tasks(): TaskRecord[];
  obey(message: MasterMessage): void;
  /** The master refuses the node for good. */
  removed?(): void;
}

interface AttachmentWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly dialer: MasterDialer;
  readonly disk: Disk;
  readonly log: Log;
}

/** The stream to the master that gossip names. Connects again when the stream ends. */
export class Attachment {
  private master: MasterRecord | undefined;
  private stream: AgentStream | undefined;
  private retry: Timer | undefined;
  private retried = 0;
  private attachedTerm: number | undefined;
  /** The description in the last `attach`. It may change before the master answers. */
  private told: NodeInfo | undefined;
  private followed = 0;
  private isMasterNew = true;
  private started = false;
  private stopped = false;
  /** Undefined while attached, and before the first failure. */
  private failure: { readonly sinceMs: number; loggedAtMs: number; reason: string } | undefined;
  private readonly reserved: ReservedCopy;

  constructor(
    private readonly world: AttachmentWorld,
    private readonly source: AttachmentSource,
  ) {
    this.reserved = new ReservedCopy(world);
  }

  get attached(): boolean {
    return this.attachedTerm !== undefined;
  }

  /** Why this agent is not attached to a master, once that has lasted for 10 s. */
  get trouble(): string | undefined {
    const { failure } = this;
    if (!failure || this.world.clock.nowMs() - failure.sinceMs < reportAfterMs) return undefined;
    return `not attached to the master: ${failure.reason}`;
  }

  /** How many masters this agent has followed. The same agent in another term counts again. */
  get mastersFollowed(): number {
    return this.followed;
  }

  /**
   * Call it once all tasks are known: the master counts a task as lost that is missing in `attach`.
   */
  start(): void {
    if (this.started) return;
    this.started = true;
    this.connectSoon(0);
  }

  /** Before `start` this only remembers the master. */
  follow(master: MasterRecord): void {
    if (this.stopped || (this.master && master.term < this.master.term)) return;
    const same = this.master?.term === master.term && this.master.name === master.name;
    if (!same && master.name !== undefined) this.followed++;
    if (!same) this.isMasterNew = true;
    this.master = master;
    if (same && (this.stream || this.retry)) return;
    this.retried = 0;
    this.connectSoon(0);
  }

  stop(): void {
    this.stopped = true;
    this.disconnect();
  }

  /** Drops the message while not attached: the next `attach` has everything. */
  send(message: AgentMessage): void {
    if (this.attached) this.stream?.send(message);
  }

  /** Sends the health and the certificate's end, if they differ from those in the last `attach`. */
  tellChanges(): void {
    const info = this.source.info();
    const { unhealthy, certificateEnds, fullDiskPercent, failedChecks, refusedLinks } = info;
    // An `attach` carries nothing of the disk, the self-test or the links.
    if (
      unhealthy !== this.told?.unhealthy ||
      certificateEnds !== this.told?.certificateEnds ||
      (fullDiskPercent ?? failedChecks ?? refusedLinks) !== undefined
    )
      this.send({
        kind: "health",
        unhealthy,
        certificateEnds,
        fullDiskPercent,
        largestContainers: info.largestContainers,
        failedChecks,
        refusedLinks,
      });
  }

  private disconnect(): void {
    this.retry?.cancel();
    this.retry = undefined;
    const stream = this.stream;
    this.stream = undefined;
    this.attachedTerm = undefined;
    stream?.close();
  }

  private connectSoon(pauseMs: number): void {
    this.disconnect();
    if (!this.started || this.stopped || this.master?.name === undefined) return;
    const { clock, random } = this.world;
    const spreadMs = this.source.members() * backOffMs(retries, this.retried) * spreadPerMember;
    const waitMs = pauseMs + random.next() * Math.min(spreadMs, longestSpreadMs);
    this.retry = clock.after(waitMs, () => this.connect());
  }

  private connect(): void {
    this.retry = undefined;
    const master = this.master;
    if (master?.name === undefined) return;
    const handlers: AgentStreamHandlers = {
      message: (message) => {
        if (this.stream === stream) this.receive(message);
      },
      closed: (reason) => {
        if (this.stream === stream) this.ended(reason);
      },
    };
    const patienceMs = this.isMasterNew ? this.source.members() * slowestAttachMs : 0;
    const stream = this.world.dialer.dial(master.address, master.grpcPort, handlers, patienceMs);
    this.stream = stream;
    const { source, reserved } = this;
    const [node, tasks] = [source.info(), source.tasks()];
    this.told = node;
    stream.send({ kind: "attach", node, tasks, reserved: reserved.last });
  }

  private receive(message: MasterMessage): void {
    if (message.kind === "attached") {
      this.attachedTerm = message.term;
      this.isMasterNew = false;
      this.retried = 0;
      this.failure = undefined;
      this.world.log.info("attached to the master", {
        master: this.master?.name,
        term: message.term,
      });
      this.tellChanges();
    }
    if (message.kind === "reserved") this.reserved.take(message.reserved);
    this.source.obey(message);
  }

  private ended(reason: string): void {
    const level = this.attached ? "warn" : "debug";
    this.world.log[level]("stream to the master ended", { master: this.master?.name, reason });
    this.stream = undefined;
    this.attachedTerm = undefined;
    this.failed(reason);
    this.connectSoon(backOffMs(retries, this.retried));
    this.retried++;
    if (reason.includes(removedWords)) this.source.removed?.();
  }

  private failed(reason: string): void {
    const nowMs = this.world.clock.nowMs();
    this.failure ??= { sinceMs: nowMs, loggedAtMs: -Infinity, reason };
    this.failure.reason = reason;
    const { trouble, failure } = this;
    if (trouble === undefined || nowMs - failure.loggedAtMs < repeatMs) return;
    failure.loggedAtMs = nowMs;
    this.world.log.warn(trouble, { master: this.master?.name });
  }
}
