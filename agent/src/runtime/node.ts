import { isRevoked, removedWords } from "../model/node/revocation";
import { Master } from "../master/master";
import { Membership } from "../cluster/membership/membership";
import type { MasterRecord, Member } from "../model/mesh/member";
import type { NodeInfo } from "../model/node/node-info";
import type { CheckResult } from "../model/node/self-test";
import { faultDomainOf } from "../model/sharing/offer-wishes";
import type { Catalog } from "../ports/catalog";
import type { Clock } from "../ports/clock";
import type { Containers } from "../ports/containers";
import type { RecoveryView } from "../contract/index";
import type { AgentControl, Control, RecoveryOrder } from "../ports/control";
import type { Disk } from "../ports/disk";
import type { TaskFirewall } from "../ports/firewall";
import type { BeginFrameworks, ReadAhead } from "../ports/framework";
import type { Log } from "../ports/log";
import type { AgentGate, MasterDialer, MasterMessage } from "../ports/master-link";
import type { MeshTransport } from "../ports/mesh-transport";
import type { TaskAddresses } from "../ports/network";
import type { Notifier } from "../ports/notifier";
import type { Prober } from "../ports/prober";
import type { Random } from "../ports/random";
import type { Resolver } from "../ports/resolver";
import type { Store } from "../ports/store";
import type { WatchRequests } from "../ports/task-requests";
import type { TaskVolumes } from "../ports/volumes";
import type { MemberAnswer, MemberQuestion } from "../model/task/stop";
import type { TaskRecord } from "../model/task/task";
import { CountedContainers } from "../node/worker/counted-containers";
import { Worker } from "../node/worker/worker";
import { Attachment } from "./attachment";
import { DesiredCopy } from "./desired-copy";
import { DependencyHealth } from "./dependency-health";
import { LeadershipTransfer } from "./leadership-transfer";
import { KeyHolder } from "./key-holder";
import { Mesh } from "./mesh";
import type { NodeOptions } from "./options";
import { SelfRegistration } from "./self-registration";
import { checkRecovery } from "./recovery";
import { VoterRole } from "./voter-role";
import { SelfView } from "./self-view";
import { masterRecordOf, nodeInfoOf } from "./views";

const leavingReason = "the node leaves the cluster";

export interface NodeWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly disk: Disk;
  readonly transport: MeshTransport;
  readonly containers: Containers;
  readonly prober: Prober;
  readonly catalog: Catalog;
  readonly notifier: Notifier;
  readonly store: Store;
  readonly volumes?: TaskVolumes;
  readonly firewall?: TaskFirewall | undefined;
  readonly addresses?: TaskAddresses | undefined;
  readonly watchRequests?: WatchRequests | undefined;
  readonly frameworks: BeginFrameworks;
  readonly readAhead: ReadAhead;
  readonly gate: AgentGate;
  readonly dialer: MasterDialer;
  readonly resolver: Resolver;
}

/** One node, wired over ports: a process runs one of these, a simulation runs many. */
export class CoveyNode {
  private readonly mesh: Mesh;
  private readonly voterRole: VoterRole;
  private readonly master: Master;
  private readonly worker: Worker;
  private readonly attachment: Attachment;
  private readonly registration: SelfRegistration;
  private readonly copy: DesiredCopy;
  private readonly consul: DependencyHealth;
  private readonly docker: DependencyHealth;
  private readonly transfer: LeadershipTransfer;
  private readonly keys: KeyHolder;
  private readonly view: SelfView;
  private readonly ownControl: AgentControl = {
    status: () => this.view.status(),
    agent: () => ({ ...this.view.agent(), wallMs: this.world.clock.wallMs() }),
    members: () => this.view.members(),
    figures: () => this.view.figures(),
    master: () => this.view.master(),
    apiOf: (name) => this.view.apiOf(name),
    roleOf: (task) => this.view.roleOf(task),
    specOf: (task) => this.view.specOf(task),
    recover: (order) => this.recover(order),
    recoverConsul: () => this.options.recoverConsul(),
    leave: (options) => (this.leaving ??= this.leave(options.stopTasks)),
  };
  private leaving: Promise<void> | undefined;
  private departing = false;
  private failedChecks: NodeInfo["failedChecks"];
  private largestContainers: string | undefined;
  private refusedLinks: NodeInfo["refusedLinks"];

  constructor(
    private readonly world: NodeWorld,
    private readonly options: NodeOptions,
  ) {
    const { record } = options;
    const incarnation = Math.floor(world.clock.wallMs());
    const draw = (): number => world.random.next();
    const membership = new Membership(options.membership, record, incarnation, draw);
    this.mesh = new Mesh(world, membership, record.name, {
      memberChanged: (member) => {
        options.seen?.(member.record, member.status);
        this.transfer.memberChanged(member.record.name, member.status);
        this.master.memberChanged(member);
      },
      masterAnnounced: (master) => this.masterAnnounced(master),
      electionMessage: (from, message) => this.voterRole.election.receive(from, message),
    });
    const { gossipKeys: founding } = options;
    this.keys = new KeyHolder(world, { founding, grpcPort: record.grpcPort });
    this.copy = new DesiredCopy(world);
    this.voterRole = this.createVoterRole();
    const self = { node: record.name, address: record.mesh.address };
    const containers = new CountedContainers(world.containers);
    this.worker = new Worker({ ...world, containers }, { ...self, garbage: options.garbage });
    this.attachment = new Attachment(world, {
      info: () => this.info(incarnation),
      members: () => this.mesh.members().length,
      tasks: () => this.worker.records(),
      obey: (message) => this.obey(message),
      removed: () => this.noteRemoval(),
    });
    this.worker.onMessage((message) => {
      if (message.kind === "health") this.tellHealth();
      else if (message.kind === "status" || !this.departing) this.attachment.send(message);
      if (message.kind === "status") options.reported?.(message);
      // Docker may not have answered at the start. The worker has adopted its tasks right after
      // this message.
      if (message.kind === "health") world.clock.after(0, () => this.attachOnceAdopted());
    });
    this.master = this.createMaster();
    this.registration = new SelfRegistration(world, { ...record, ...self });
    this.consul = new DependencyHealth(world.clock, () => world.catalog.ping());
    this.docker = new DependencyHealth(world.clock, () => world.containers.ping());
    this.transfer = new LeadershipTransfer(world.clock);
    const { mesh, voterRole, worker, attachment, consul, docker } = this;
    this.view = new SelfView(
      {
        mesh,
        voterRole,
        worker,
        containers,
        attachment,
        consul,
        docker,
        acting: () => this.acting,
      },
      options,
    );
  }

  async start(): Promise<void> {
    this.consul.start();
    this.docker.start();
    this.registration.start();
    this.mesh.start(() => this.voterRole.seeds());
    this.keys.start(
      () => !this.mesh.joined,
      () => this.voterRole.seedHosts(),
    );
    this.voterRole.start();
    await this.worker.start();
    this.attachOnceAdopted();
  }

  /** Ends the process. The containers run on, and the next process finds them. */
  async stop(): Promise<void> {
    this.mesh.changeSelf({ pausing: true });
    this.voterRole.stop();
    this.master.stop("the agent stops");
    this.attachment.stop();
    this.registration.stop();
    this.keys.stop();
    this.copy.stop();
    this.consul.stop();
    this.docker.stop();
    this.mesh.stop();
    await this.worker.stop();
  }

  /** Whether this voter knows that a deploy has removed the holder of such a certificate. */
  refuses(name: string, certifiedMs: number): boolean {
    return isRevoked(this.copy.last, name, certifiedMs);
  }

  /** The cluster refuses this node for good, so its tasks must not run beside their replacements. */
  noteRemoval(): void {
    if (this.leaving) return;
    const { log } = this.world;
    log.error(`${removedWords}. The agent ends its tasks and stops; the volumes' data stays`);
    this.ownControl.leave({ stopTasks: true }).catch((error: unknown) => {
      log.error("cannot leave the cluster", { error: String(error) });
    });
  }

  /** Takes no tasks while something is missing on this node. Undefined: nothing is. */
  lacks(
    what: "consul" | "firewall" | "host firewall" | "encryption",
    reason: string | undefined,
  ): void {
    this.worker.lacks(what, reason);
  }

  /** The node goes on taking tasks, because many need nothing of what fails. */
  selfTested(failures: readonly CheckResult[]): void {
    this.failedChecks = failures.length === 0 ? undefined : failures;
    this.tellHealth();
  }

  linksRefused(refused: NonNullable<NodeInfo["refusedLinks"]>): void {
    this.refusedLinks = refused.length === 0 ? undefined : refused;
    this.tellHealth();
  }

  foundLargest(containers: string | undefined): void {
    this.largestContainers = containers;
    this.tellHealth();
  }

  certificateChanged(): void {
    this.attachment.tellChanges();
  }

  /** undefined: the node has not found its containers yet. */
  tasks(): readonly TaskRecord[] | undefined {
    return this.worker.adopted ? this.worker.records() : undefined;
  }

  /** The addresses or DNS names through which the node finds its cluster. */
  seedHosts(): readonly string[] {
    return this.voterRole.seedHosts();
  }

  /** As `Worker.fail`. */
  failTask(taskId: string, message: string): void {
    this.worker.fail(taskId, message);
  }

  preload(image: string): Promise<void> {
    return this.worker.preload(image);
  }

  /** Answers the master's question to one of this node's tasks. */
  answer(question: MemberQuestion): Promise<MemberAnswer> {
    return this.worker.answer(question);
  }

  members(): readonly Member[] {
    return this.mesh.members();
  }

  /** The highest term that this node knows. */
  get term(): number {
    return this.view.term;
  }

  control(): Control {
    return { agent: this.ownControl, master: this.acting ? this.master.control : undefined };
  }

  /** Also checks the lease: it may have expired while this process slept. */
  private get acting(): boolean {
    return this.master.acting && this.voterRole.election.mayAct;
  }

  private info(startedAtMs: number): NodeInfo {
    return nodeInfoOf(this.options, {
      voter: this.voterRole.election.isVoter,
      unhealthy: this.departing ? leavingReason : this.worker.unhealthy,
      fullDiskPercent: this.worker.fullDiskPercent,
      largestContainers: this.largestContainers,
      failedChecks: this.failedChecks,
      refusedLinks: this.refusedLinks,
      certificateEnds: this.options.certificateEnds?.(),
      publicAddresses: this.options.publicAddresses?.(),
      startedAtMs,
    });
  }

  private tellHealth(): void {
    if (this.departing) return;
    const { unhealthy, fullDiskPercent } = this.worker;
    const { largestContainers, failedChecks, refusedLinks } = this;
    this.attachment.send({
      kind: "health",
      unhealthy,
      fullDiskPercent,
      largestContainers,
      failedChecks,
      refusedLinks,
    });
  }

  private attachOnceAdopted(): void {
    if (this.worker.adopted) this.attachment.start();
  }

  private obey(message: MasterMessage): void {
    if (message.kind === "keys") {
      const { version } = message.ring;
      if (this.keys.take(message.ring)) this.attachment.send({ kind: "keys-taken", version });
      return;
    }
    // The master may have declared this node dead and removed its catalog entry.
    if (message.kind === "attached") this.registration.returned();
    this.worker.obey(message);
  }

  private async recover(order: RecoveryOrder): Promise<RecoveryView> {
    const { mesh, voterRole, world, options } = this;
    const removed = checkRecovery(order, {
      self: options.record.name,
      voters: voterRole.election.electorate.voters,
      members: mesh.members(),
    });
    world.log.warn("an operator replaces the voters: a majority of them is lost", { ...order });
    voterRole.election.recover(order.voters);
    return { voters: order.voters, removed, consul: await options.recoverConsul() };
  }

  private createVoterRole(): VoterRole {
    const { options, world, mesh, copy } = this;
    const { election, voters: declared, founders, meshPort, record } = options;
    return new VoterRole(
      { ...world, mesh, copy },
      { self: record.name, election, declared, founders, meshPort },
      {
        elected: (term) => this.elected(term),
        lapsed: (term) =>
          world.log.warn(
            "the lease has expired: this agent does not act as master until it is renewed",
            { term },
          ),
        resumed: () => this.resumed(),
        deposed: (term, reason) => this.deposed(term, reason),
        following: (term, master) => this.following(term, master),
        voterChanged: (isVoter) => {
          this.registration.actAsVoter(isVoter);
          this.options.votes?.(isVoter);
        },
      },
    );
  }

  private createMaster(): Master {
    return new Master({
      ...this.world,
      self: this.options.record.name,
      region: () => faultDomainOf(this.options.attributes)?.region,
      electorate: this.voterRole.door(),
      foundingRing: () => this.keys.founding,
      lastDesired: () => this.copy.last,
      mayAct: () => this.voterRole.election.mayAct,
      handOver: (to) => this.transfer.begin(to, () => this.voterRole.election.transfer(to)),
      members: () => this.mesh.members(),
      onDeposed: (term, reason) => {
        this.voterRole.election.observeTerm(term);
        this.voterRole.election.stepDown(reason);
      },
    });
  }

  private elected(term: number): void {
    this.world.log.info("elected master", { term });
    this.master.start(term);
    this.registration.actAsMaster(true);
    const master = masterRecordOf(term, this.options.record);
    this.mesh.announce(master);
    this.attachment.follow(master);
  }

  private deposed(term: number, reason: string): void {
    this.world.log.warn("no longer master", { term, reason });
    this.master.stop(reason);
    this.registration.actAsMaster(false);
  }

  private resumed(): void {
    this.master.resume();
    this.transfer.resumed();
  }

  /** A heartbeat names the master before gossip does. */
  private following(term: number, name: string): void {
    this.transfer.masterElected({ term, name });
    const member = this.mesh.member(name);
    if (!member) return;
    this.mesh.announce(masterRecordOf(term, member.record));
    this.attachment.follow(masterRecordOf(term, member.record));
  }

  private masterAnnounced(master: MasterRecord): void {
    this.voterRole.election.observeTerm(master.term, master.name);
    this.attachment.follow(master);
  }

  private async leave(stopTasks: boolean): Promise<void> {
    const { log } = this.world;
    log.info("leaving the cluster", { stopTasks });
    // With a transfer nobody has to wait for the end of the lease.
    if (this.acting)
      await this.master.control
        .transfer(undefined)
        .catch((error: unknown) =>
          log.info("leaving without a transfer of leadership", { why: String(error) }),
        );
    // Comes before the tasks end: their replacements must not be launched here.
    this.departing = true;
    this.attachment.send({ kind: "health", unhealthy: leavingReason });
    this.voterRole.stop();
    this.master.stop("the node leaves");
    this.registration.actAsMaster(false);
    if (stopTasks) await this.worker.stopTasks();
    this.attachment.stop();
    await this.registration.withdraw().catch((error: unknown) => {
      log.warn("cannot withdraw from the catalog", { error: String(error) });
    });
    await this.mesh.leave();
    await this.stop();
    this.options.left();
  }
}
