import { isRevoked, removedWords } from "../../model/node/revocation";
import { problemKey, type RaisedProblem } from "../../contract/standing-problem";
import { isRestoring } from "../../model/backup/backup";
import type { DesiredChange, DesiredState } from "../../model/desired-state";
import type { Member } from "../../model/mesh/member";
import type { PoolMember } from "../../model/sharing/room-want";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import type { TaskSpec } from "../../model/task/task";
import type { Catalog } from "../../ports/catalog";
import type { Clock, Timer } from "../../ports/clock";
import type { Deed } from "../../ports/control/watch";
import type { BeginFrameworks, Framework, Instant } from "../../ports/framework";
import type { Offices } from "../../ports/master-access";
import type { Notifier } from "../../ports/notifier";
import type { Log } from "../../ports/log";
import type { AgentConnection, AgentMessage } from "../../ports/master-link";
import type { Random } from "../../ports/random";
import type { Store } from "../../ports/store";
import { inSlices, type Steps } from "../../ports/slices";
import { desiredEvent, goneOf, maintenanceOf, unreadProblems } from "./unread-values";
import { DesiredWriter } from "./desired-writer";
import type { KernelEffect, KernelEvent } from "../kernel/events";
import { hostOf, OpenNodes } from "./framework-host";
import { Kernel } from "../kernel/kernel";
import { KillRequests } from "./kill-requests";
import { AgentLinks } from "./agent-links";
import { builtInInfo } from "../kernel/framework-registry";
import { ReservationRequests } from "./reservation-requests";
import { Schedulers } from "./schedulers";
import { CatalogSweeper } from "./catalog-sweeper";
import { EventLoop } from "./event-loop";
import { AuditLog } from "./audit-log";
import { MemberNews } from "./member-news";
import { Rest } from "./rest";
import { TermTimers } from "./term-timers";
import { TickTurns } from "./tick-turns";

export interface TermWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly store: Store;
  readonly catalog: Catalog;
  readonly notifier: Notifier;
  readonly frameworks: BeginFrameworks;
  /** This node's region, if its attributes name one. */
  region(): string | undefined;
  /** This voter's own copy, which may be old. Used while the store is unavailable. */
  lastDesired(): DesiredState;
  members(): readonly Member[];
  offices(): Offices;
  forget(node: string): Promise<void>;
  /** Whether the lease is valid right now. */
  mayAct(): boolean;
}

/** The time to answer a restore's request, before the term ends so that the next can write it. */
const restoreAfterMs = 1000;
/** A store that has not answered a new master for this long does not delay a failover. */
const storePatienceMs = 1000;

type Admission = Extract<KernelEffect, { kind: "admit" | "readmit" }>;

/** The term must end: a higher term has fenced it, or it hit an internal error. */
export type TermOver = (term: number, reason: string) => void;

/**
 * One term as master: the kernel, the built-in frameworks, and the event loop between them and the
 * world. Each input is processed completely before the next: the kernel's effects reach frameworks,
 * and their calls return to the kernel. While the lease is not valid, inputs wait until it is
 * renewed or the term ends.
 */
export class Term {
  readonly kernel: Kernel;
  readonly rest: Rest;
  readonly timers: TermTimers;
  readonly writer: DesiredWriter;
  /** By name. */
  readonly frameworks: ReadonlyMap<string, Framework>;
  private readonly poolMembers = new Map<string, PoolMember>();
  private readonly openNodes: OpenNodes;
  readonly schedulers: Schedulers;
  readonly reservations: ReservationRequests;
  readonly begun: Instant;
  readonly links = new AgentLinks();
  readonly audit: AuditLog;
  /** As `FrameworkHost.report`. */
  readonly reporters: (() => readonly RaisedProblem[])[] = [];
  private readonly memberNews: MemberNews;
  private readonly kills: KillRequests;
  private readonly sweeper: CatalogSweeper;
  private readonly loop: EventLoop;
  private readonly ticks: TickTurns;
  private over = false;
  private timer: { readonly atMs: number; readonly timer: Timer } | undefined;
  /** `desired` has been read from the store in this term, not only from a copy. */
  private authoritative = false;

  constructor(
    readonly term: number,
    private readonly world: TermWorld,
    private readonly onOver: TermOver,
  ) {
    this.begun = this.now();
    this.kernel = new Kernel(world.region());
    this.openNodes = new OpenNodes(this.kernel);
    this.sweeper = new CatalogSweeper(world);
    this.rest = new Rest(world.clock);
    this.timers = new TermTimers(world.clock);
    this.loop = new EventLoop({
      rest: this.rest,
      mayAct: () => world.mayAct(),
      nowMs: () => world.clock.nowMs(),
      perform: (effect) => this.perform(effect),
      offer: () => this.kernel.offer(this.now(), this.poolMembers),
      quiet: () => this.scheduleTick(),
      failed: (error) => this.internalError(error),
    });
    this.ticks = this.tickTurns();
    this.writer = new DesiredWriter(world, term, world.lastDesired(), {
      readAhead: (state) => this.pace(this.readAhead(state)),
      loaded: (state) => this.loaded(state),
      committed: (state, changes) => this.committed(state, changes),
      unavailable: (reason) => this.storeAway(reason),
      fenced: (higher) => this.onOver(higher, `term ${higher} has taken the store`),
      setBack: () => this.onOver(term, "an older snapshot of Consul was restored"),
    });
    this.audit = new AuditLog(term, world.clock, this.writer);
    this.memberNews = new MemberNews(world.members());
    this.kills = new KillRequests(this);
    this.schedulers = new Schedulers({
      term,
      kernel: this.kernel,
      writer: this.writer,
      dispatch: (event) => this.dispatch(event),
      kill: (framework, call) => this.kills.kill(framework, call),
      wallMs: () => world.clock.wallMs(),
      nowMs: () => world.clock.nowMs(),
    });
    this.reservations = new ReservationRequests(this);
    this.frameworks = world.frameworks((name) => hostOf(this, world, name));
    for (const [name, { pool }] of this.frameworks) if (pool) this.poolMembers.set(name, pool);
  }

  start(): void {
    const members = this.world.members().map((one) => [one.record.name, one.status] as const);
    this.dispatch({
      kind: "started",
      term: this.term,
      nodes: Object.values(this.writer.desired.nodes),
      gone: goneOf(this.writer.desired),
      members: Object.fromEntries(members),
      frameworks: [...this.frameworks].flatMap(([name, one]) =>
        one.event ? { ...builtInInfo(name), minimum: one.minimum } : [],
      ),
    });
    // A framework revives when it has work. One that still waits for the store would be offered
    // most nodes, and the tasks of a dead master's host would all go to the rest.
    for (const [name, one] of this.frameworks)
      if (one.event) this.run(name, () => [{ kind: "suppress" }]);
    for (const { record, status } of this.world.members())
      if (record.pausing)
        this.dispatch({ kind: "member", node: record.name, status, pausing: true });
    // An empty copy says nothing. No desired state is better than one without services.
    if (this.writer.desired.term > 0) void this.pace(this.tellCopy());
    this.writer.start();
    this.sweeper.sweepUnknown(() =>
      this.authoritative ? Object.keys(this.writer.desired.nodes) : undefined,
    );
  }

  stop(reason: string): void {
    if (this.over) return;
    this.over = true;
    this.timer?.timer.cancel();
    this.timers.stop();
    this.loop.end();
    this.writer.stop(reason);
    this.audit.stop();
    this.sweeper.stop();
    this.schedulers.stop(reason);
    this.reservations.stop(reason);
    this.kills.stop(reason);
    this.links.closeAll(reason);
  }

  /** Processes what arrived while the lease was not valid. */
  resume(): void {
    this.loop.run(() => []);
  }

  now(): Instant {
    return { nowMs: this.world.clock.nowMs(), wallMs: this.world.clock.wallMs() };
  }

  /** As `WatchControl.revision`. */
  get revision(): number {
    return this.loop.processed + this.audit.revision;
  }

  storeProblems(): RaisedProblem[] {
    const all = [
      ...this.audit.problems(),
      ...unreadProblems(this.writer.desired),
      ...this.reporters.flatMap((report) => report()),
    ];
    // Two kinds of record may be about the same thing.
    return [...new Map(all.map((one) => [problemKey(one), one])).values()];
  }

  /** Notes in the audit log what happened without anybody asking for it. */
  note(deed: Deed): void {
    this.audit.note(deed);
  }

  dispatch(event: KernelEvent): void {
    this.loop.run(() => {
      const effects = this.kernel.handle(event, this.now());
      this.tellNodes(event);
      return effects;
    });
  }

  /** Runs work of a built-in framework as if it answered an event. */
  run(framework: string, work: (at: Instant) => SchedulerCall[]): void {
    if (!this.over) this.loop.run(() => this.applyCalls(framework, work(this.now())));
  }

  private tellNodes(event: KernelEvent): void {
    for (const [node, attributes] of this.openNodes.changedBy(event))
      for (const [name, framework] of this.frameworks)
        this.loop.add(() =>
          this.applyCalls(name, framework.node?.(node, attributes, this.now()) ?? []),
        );
  }

  memberChanged(member: Member): void {
    const { status, record } = member;
    if (status === "alive") this.sweeper.spare(record.name);
    const news = this.memberNews.of(member);
    if (news) this.note(news);
    this.dispatch({ kind: "member", node: record.name, status, pausing: record.pausing });
    // Consul's leader may have died too, and a read that was sent to it hangs for seconds.
    if (status === "dead" && this.now().nowMs - this.begun.nowMs >= storePatienceMs) this.useCopy();
  }

  agentSaid(connection: AgentConnection, message: AgentMessage): void {
    const { node } = connection;
    if (this.over) return;
    if (message.kind === "attach") {
      if (isRevoked(this.writer.desired, node, connection.certifiedMs ?? Infinity))
        connection.close(removedWords);
      else if (this.links.attach(connection, message.node, this.world.members()))
        this.dispatch({ ...message, kind: "attached" });
      return;
    }
    if (!this.links.holds(connection)) return;
    if (message.kind === "keys-taken") {
      this.links.keyVersions.set(node, message.version);
      return;
    }
    if (message.kind === "status") {
      const { spec, status } = message;
      this.dispatch({ kind: "status", node, spec, status });
    } else this.dispatch({ ...message, node });
  }

  agentGone(connection: AgentConnection, reason: string): void {
    if (!this.links.detach(connection)) return;
    this.world.log.info("an agent's stream ended", { node: connection.node, reason });
    this.dispatch({ kind: "detached", node: connection.node });
  }

  private pace(steps: Steps): Promise<void> {
    return inSlices(this.world.clock, steps).catch((error: unknown) => this.internalError(error));
  }

  private *tellCopy(): Steps {
    yield* this.readAhead(this.writer.desired);
    if (!this.authoritative) this.tellDesired();
  }

  private *readAhead(state: DesiredState): Steps {
    for (const framework of this.frameworks.values())
      if (framework.readAhead) yield* framework.readAhead(state);
  }

  private loaded(state: DesiredState): void {
    this.authoritative = true;
    this.memberNews.admitted = new Set(Object.keys(state.nodes));
    this.dispatch(desiredEvent(state, this.authoritative));
    this.tellDesired();
    this.audit.resume();
  }

  private storeAway(reason: string): void {
    this.world.log.warn(
      "the store is unavailable: running tasks are not affected, writes are refused",
      { reason },
    );
    this.useCopy();
  }

  /** Failover continues with the copy on disk. Recovery does not wait for the store. */
  private useCopy(): void {
    const { desired } = this.writer;
    if (!this.authoritative && desired.term > 0)
      this.dispatch(desiredEvent(desired, this.authoritative));
  }

  private committed(state: DesiredState, changes: readonly DesiredChange[]): void {
    for (const news of this.memberNews.ofAdmissions(changes)) this.note(news);
    if (changes.some(({ kind }) => kind === "put-role" || kind === "delete-role"))
      this.dispatch({ kind: "roles", roles: Object.values(state.roles ?? {}) });
    if (changes.some(({ kind }) => kind === "put-maintenance"))
      this.dispatch({ kind: "maintenance", maintenance: maintenanceOf(state) });
    if (isRestoring(state))
      this.world.clock.after(restoreAfterMs, () => this.onOver(this.term, "a backup is restored"));
    // Kills arrive by the thousand and do not concern built-in frameworks.
    if (changes.some(({ kind }) => kind !== "put-kills")) this.tellDesired();
  }

  private tellDesired(): void {
    const { desired } = this.writer;
    for (const [name, framework] of this.frameworks)
      this.loop.run(() =>
        this.applyCalls(name, framework.desired(desired, this.authoritative, this.now())),
      );
  }

  /** An exception in the kernel or a framework is a bug. It ends the term, not the process. */
  private internalError(error: unknown): void {
    const fields = { term: this.term, error: error instanceof Error ? error.stack : error };
    this.world.log.error("the master hit an internal error and resigns", fields);
    this.onOver(this.term, "an internal error of the master, see its log");
  }

  private applyCalls(framework: string, calls: readonly SchedulerCall[]): KernelEffect[] {
    for (const call of calls)
      this.loop.add(() => this.kernel.handle({ kind: "call", framework, call }, this.now()));
    return [];
  }

  private perform(effect: KernelEffect): void {
    switch (effect.kind) {
      case "to-agent":
        this.tellAgent(effect);
        return;
      case "to-framework":
        this.tellFramework(effect.framework, effect.event);
        return;
      case "sweep-catalog":
        this.sweeper.sweep(effect.node);
        return;
      case "admit":
      case "readmit":
        void this.admit(effect);
        return;
      case "framework-removed":
        this.world.log.info("removed a framework that did not return in time", { id: effect.id });
        this.schedulers.expired(effect.id);
        return;
      case "store-reserved":
        void this.reservations.store(effect);
        return;
      case "reservations-changed":
        this.reservations.answered(effect);
        return;
      case "disconnect":
        this.links.close(effect.node, effect.reason);
        return;
      default:
        this.record(effect);
    }
  }

  private record(
    effect: Extract<KernelEffect, { kind: "note" | "deed" | "store-kills" | "kill-answered" }>,
  ): void {
    if (effect.kind === "note") this.world.log.warn(effect.message);
    else if (effect.kind === "deed") this.note(effect.deed);
    else this.kills.perform(effect);
  }

  private tellAgent({ node, message }: Extract<KernelEffect, { kind: "to-agent" }>): void {
    this.links.send(node, message);
    // The agent restores its catalog entries once, and the mesh may report it alive only later.
    if (message.kind === "attached") this.sweeper.spare(node);
    if (message.kind === "launch") this.tellOfTask(message.spec);
  }

  private tellOfTask(task: TaskSpec): void {
    for (const framework of this.frameworks.values()) framework.task?.(task);
  }

  private tellFramework(id: string, event: SchedulerEvent): void {
    if (event.kind === "update") this.tellOfTask(event.spec);
    const framework = this.frameworks.get(id);
    if (!framework?.event) this.schedulers.deliver(id, event);
    else this.loop.add(() => this.applyCalls(id, framework.event?.(event, this.now()) ?? []));
  }

  /** The node's agent maintains its catalog entries from now on, even if the mesh never lost it. */
  private async admit(effect: Admission): Promise<void> {
    const { kind, node } = effect;
    this.sweeper.spare(node.name);
    if ((await this.storeAdmission(effect)) && kind === "readmit")
      this.dispatch({ kind: "readmitted", node: node.name });
  }

  /**
   * Returns false if the store is unavailable. The kernel asks again after it has been read anew.
   */
  private async storeAdmission({ kind, node: asked }: Admission): Promise<boolean> {
    const { log } = this.world;
    const { name, address } = asked;
    const returns = kind === "readmit" ? ([{ kind: "delete-gone", name }] as const) : [];
    try {
      await this.writer.settled();
      // An agent may attach before the store says that its node is drained. The kernel knows by
      // now.
      const node = this.kernel.nodes().get(name)?.admitted ?? asked;
      await this.writer.commit([...returns, { kind: "put-node", node }]);
      log.info(node.gone === "now" ? "a drained node is gone" : "admitted a node", {
        node: name,
        address,
      });
      return true;
    } catch (error) {
      log.warn("an admitted node is not stored yet", { node: name, error: String(error) });
      return false;
    }
  }

  private scheduleTick(): void {
    const offersMs = this.loop.nextOffersMs(this.kernel.offersDueMs());
    let atMs = Math.min(this.kernel.deadlineMs() ?? Infinity, offersMs);
    for (const framework of this.frameworks.values())
      atMs = Math.min(atMs, framework.deadlineMs?.() ?? Infinity);
    if (this.over) atMs = Infinity;
    if (atMs === this.timer?.atMs) return;
    this.timer?.timer.cancel();
    this.timer = undefined;
    if (atMs === Infinity) return;
    const delayMs = Math.max(0, atMs - this.world.clock.nowMs());
    this.timer = { atMs, timer: this.world.clock.after(delayMs, () => this.tick()) };
  }

  private tick(): void {
    this.timer = undefined;
    this.rest.after(() => {
      this.loop.beginSlice();
      this.ticks.turn();
    });
  }

  private tickTurns(): TickTurns {
    const { clock } = this.world;
    return new TickTurns(clock, {
      tickKernel: () => this.dispatch({ kind: "tick" }),
      frameworks: () => this.frameworks.keys(),
      isDue: (name) => (this.frameworks.get(name)?.deadlineMs?.() ?? Infinity) <= clock.nowMs(),
      tick: (name) =>
        this.loop.run(() =>
          this.applyCalls(name, this.frameworks.get(name)?.tick?.(this.now()) ?? []),
        ),
    });
  }
}
