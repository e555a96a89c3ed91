import { inTurn } from "../kit/in-turn";
import type { NodeFacts } from "../kit/node-facts";
import type {
  CertificateView,
  DryRunView,
  Report,
  ServiceVersionView,
  ServiceView,
  WhyView,
} from "../../contract/index";
import type { Declared } from "../../model/access/declared";
import type { DesiredState } from "../../model/desired-state";
import { errorMessage } from "../../model/error-message";
import type { SchedulerCall, SchedulerEvent } from "../../model/sharing/scheduler";
import type { ServiceSpec } from "../../model/service";
import { mainPortOf } from "../../model/task/task-labels";
import type { Catalog } from "../../ports/catalog";
import { ControlError, stillRecovering } from "../../ports/control";
import type { BuiltInFramework, Framework, FrameworkHost, Instant } from "../../ports/framework";
import type { Steps } from "../../ports/slices";
import type { ImageUse, ImageUsers } from "../../ports/images";
import type { AskFolders } from "../../ports/image-folders";
import type { AskSelfTest } from "../../ports/self-test";
import type { AskMember } from "../../ports/volumes";
import type { Step, StepState } from "../kit/step";
import { storedVolumes, VolumeNeed } from "../kit/volume-places";
import { CanaryWatch } from "./versions/canary-watch";
import { CrashRecords } from "./versions/crash-records";
import { earlierImages, useOf } from "./versions/earlier-images";
import { EarlierVersions } from "./versions/earlier-versions";
import { FolderChecks } from "./requests/folder-checks";
import { FormerVersions } from "./requests/former-versions";
import type { Request } from "./requests/request";
import { SelfTests } from "./requests/self-tests";
import { wantsOf } from "./placement/room-wants";
import type { MasterKnown } from "./state/sight";
import type { ServiceQueries } from "./views/queries";
import { GoodVersions } from "./versions/good-versions";
import { HomeRecords } from "./versions/home-records";
import { type Change, History } from "./versions/history";
import { MemberStops } from "./requests/member-stops";
import { problemsOfServices } from "./views/problems";
import { type Client, PasswordChanges } from "./password-changes";
import { Reports } from "./reports";
import { Retirement, type RetirementParts } from "./retirement";
import type { Rollout } from "./views/rollout";
import { routes, rules, type ServicesCommands } from "./commands";
import { LoadWatch } from "./scale/load-watch";
import { scaleMetrics } from "./scale/metrics";
import { instantOf } from "../kit/instant";
import type { PoolMember } from "../../model/sharing/room-want";
import { ServicesScheduler } from "./scheduler";
import type { KernelView } from "./views/explain";
import { SpecWriter } from "./versions/spec-writer";
import { frameworkName } from "./placement/task";
import { isUnread, wantedServices } from "./state/unread";
import { inheritVersion, sameSpec, specVersion } from "./versions/version";
import { afterAutomaticRollback, needsJob } from "./versions/way-back";

/** Instances move to a node that has been there for so long. */
const joinedMs = 10_000;

export const servicesFramework: BuiltInFramework<ServicesCommands> = {
  name: frameworkName,
  rules,
  routes,
  metrics: scaleMetrics,
  problems: (commands, nodes) => problemsOfServices(commands.services(), nodes),
  readAhead,
};

function* readAhead({ services }: DesiredState): Steps {
  for (const spec of Object.values(services)) {
    specVersion(spec);
    yield;
  }
}

/** The adapters and frameworks that services call. A scheduler outside the master has none. */
export interface ServicesWorld {
  readonly facts?: NodeFacts;
  readonly catalog?: Pick<Catalog, "revokeKeys">;
  readonly askMember?: AskMember;
  readonly askSelfTest?: AskSelfTest | undefined;
  readonly askFolders?: AskFolders | undefined;
  readonly certificates?: {
    /** The definition with the secrets of its certificate. Throws ControlError. */
    equip(spec: ServiceSpec): Promise<ServiceSpec>;
    equipNow(spec: ServiceSpec): ServiceSpec;
    /** Without those secrets: what users see. */
    shown(spec: ServiceView["spec"]): ServiceView["spec"];
    renew(spec: ServiceSpec): Promise<void>;
    view(spec: ServiceSpec): CertificateView | undefined;
  };
  readonly domains?: {
    /** Calls `store` unless a domain is taken. Throws ControlError. */
    claim(spec: ServiceSpec, store: () => Promise<ServiceView>): Promise<ServiceView>;
    view(spec: ServiceSpec): ServiceView["routes"];
    /** A deploy removes the service, and is about to give its domains to another. */
    expectHeir(spec: ServiceSpec): void;
    inheritsMaintenance(spec: ServiceSpec): boolean;
    /** The visitors for whom a removed service must run on. */
    usersOf(spec: ServiceSpec): readonly string[];
  };
  readonly dns?: {
    leaving(spec: ServiceSpec): readonly string[];
    view(spec: ServiceSpec): ServiceView["dns"];
  };
  readonly jobs?: () => readonly Client[];
  /** Throws ControlError if the data of volumes needs the service. */
  readonly refuseRemoval?: (service: string) => void;
  /** Begins the step unless it has begun, and tells how it is. */
  readonly step?: (step: Step, at: Instant) => StepState;
  readonly renewStep?: (step: Step) => Promise<void>;
}

const onlyInMaster = "this works only in the master, not in an outside scheduler";
const withoutJobs = (): StepState => ({ state: "failed", run: undefined, message: onlyInMaster });
const withoutMembers: AskMember = () => Promise.reject(new Error(onlyInMaster));

/**
 * The services framework in the master. It feeds the scheduler, carries out the scheduler's requests,
 * and answers the commands of users.
 */
export class ServicesFramework implements Framework<ServicesCommands>, ImageUsers {
  readonly readAhead = readAhead;
  readonly commands: ServicesCommands;
  private readonly scheduler: ServicesScheduler;
  private readonly queries: ServiceQueries;
  private readonly versions: GoodVersions;
  private readonly history: History;
  private readonly earlier: EarlierVersions;
  private readonly formers: FormerVersions;
  private readonly selfTests: SelfTests | undefined;
  private readonly folders: FolderChecks | undefined;
  private readonly homes: HomeRecords;
  private readonly specs: SpecWriter;
  private readonly volumes = storedVolumes();
  private readonly canaries: CanaryWatch;
  private readonly members: MemberStops;
  private readonly reports: Reports;
  private readonly loads: LoadWatch;
  private readonly crashes: CrashRecords;
  private readonly retirement: Retirement;
  private readonly passwords: PasswordChanges;
  /** When services are next looked at for an instance to move, monotonic. */
  private rebalanceMs = Infinity;
  private gone: DesiredState["gone"];

  constructor(
    private readonly host: FrameworkHost,
    private readonly world: ServicesWorld = {},
  ) {
    const { askMember: ask = withoutMembers, askSelfTest, askFolders } = world;
    this.homes = new HomeRecords(host, (names) => {
      for (const name of names) this.tell((at) => this.scheduler.decideAgain(at, name));
    });
    this.scheduler = new ServicesScheduler(host.random, {
      versions: {
        isGood: (spec) => this.versions.isGood(spec),
        lastGood: (name) => this.versions.lastGood(name),
        hadAll: (spec) => this.versions.hadAll(spec),
        isPromoted: (...version) => this.versions.isPromoted(...version),
      },
      master: masterKnown(host, world, this.homes),
      facts: world.facts,
    });
    const { scheduler } = this;
    this.queries = scheduler.queries;
    this.history = new History(host);
    this.formers = new FormerVersions(
      host,
      (spec) => this.readFormer(spec),
      (spec, former) => this.tell((at) => scheduler.answer(spec, { former }, at)),
    );
    this.selfTests =
      askSelfTest &&
      new SelfTests(host, askSelfTest, (...tested) =>
        this.tell((at) => scheduler.noteSelfTest(...tested, at)),
      );
    this.folders =
      askFolders &&
      new FolderChecks(host, askFolders, (spec, folders) =>
        this.tell((at) => scheduler.answer(spec, { folders }, at)),
      );
    this.specs = new SpecWriter(host);
    this.versions = this.goodVersions();
    this.earlier = new EarlierVersions(this.versions, this.history, () => this.passwords.live());
    this.canaries = new CanaryWatch(host, {
      canaries: () => this.queries.canaries(),
      balancers: () => this.queries.balancers(),
      bad: ({ name, version }, why) => {
        const spec = host.desired().services[name];
        if (spec && specVersion(spec) === version)
          this.versions.take({ spec, version, verdict: { kind: "bad", why } });
      },
    });
    this.members = new MemberStops(host, {
      stops: this.queries.stops,
      ask,
      stop: (member) => this.tell((at) => this.scheduler.stopMember(member, at)),
    });
    this.reports = new Reports(host, { instances: () => this.queries.reporters(), ask });
    this.loads = this.loadWatch(ask);
    this.crashes = new CrashRecords(host, (loop) => this.scheduler.inheritCrashes(loop));
    this.retirement = new Retirement(host, this.retirementParts());
    this.passwords = this.passwordChanges();
    this.commands = this.commandsForUsers();
  }

  readonly pool: PoolMember = {
    wants: (mayPreempt) => this.scheduler.roomWants(mayPreempt, instantOf(this.host.clock)),
    extras: () => this.scheduler.extras(),
    keptRooms: () => this.scheduler.keptRooms(this.host.clock.nowMs()),
    isIdle: (name, taskId) => this.queries.instance(name, taskId)?.isIdle === true,
  };

  private takeStep(spec: ServiceSpec, version: string, at: Instant): StepState {
    // Instances of this version may still be reported.
    if (this.host.recovering()) return { state: "running" };
    const arrival = {
      isLastGood: this.versions.lastGood(spec.name) === version,
      skipsJob: this.versions.skipsJob(spec.name, version),
      isRolledBackTo: this.versions.rolledBack(spec.name, version) !== undefined,
      hasInstances: this.queries.atWork(spec.name).length > 0,
    };
    if (!needsJob(arrival)) return { state: "succeeded" };
    return (this.world.step ?? withoutJobs)(stepOf(spec, version), at);
  }

  private findFormer(spec: ServiceSpec): void {
    if (this.host.recovering()) return;
    if (this.earlier.goodBefore(spec) !== undefined) this.formers.begin(spec);
  }

  private async readFormer(spec: ServiceSpec): Promise<ServiceSpec | undefined> {
    const former = await this.earlier.former(spec);
    return former && this.equipped(former);
  }

  private goodVersions(): GoodVersions {
    const { host } = this;
    return new GoodVersions(host, {
      specs: this.specs,
      judgeAgain: (name) => this.tell((at) => this.scheduler.decideAgain(at, name)),
      evidence: (name) => this.queries.evidence(name, this.kernelView(), host.clock.wallMs()),
      wayBack: (bad, good) =>
        this.passwords.spares(good)
          ? good
          : afterAutomaticRollback(bad, good, this.passwords.live()),
      tookBack: ({ bad, good, why }) => {
        const tookBack = specVersion(bad);
        const note = `version ${tookBack} was rolled back: ${why}`;
        this.history.note({ before: bad, after: good, note, tookBack });
        // Without the reason, which may quote the answer of a health check.
        const { name } = bad;
        const text = `service '${name}' was rolled back, because version ${tookBack} failed`;
        host.note?.({ kind: "service", name, text });
      },
    });
  }

  private loadWatch(ask: AskMember): LoadWatch {
    const { host, scheduler, queries } = this;
    return new LoadWatch(host, {
      ask,
      scaled: (name) => queries.specOf(name),
      atWork: (name) => queries.atWork(name),
      balancers: () => queries.balancers(),
      take: (...load) => this.tell((at) => scheduler.takeLoad(...load, at)),
    });
  }

  private retirementParts(): RetirementParts {
    return {
      specs: this.specs,
      versions: this.versions,
      readyTasks: (name) => this.queries.ready(name).map(({ spec }) => spec),
      jobs: this.world.jobs ?? (() => []),
      visitors: (spec) => this.world.domains?.usersOf(spec) ?? [],
      remove: (name) => this.remove(name),
      forget: (name) => this.forget(name),
    };
  }

  private passwordChanges(): PasswordChanges {
    return new PasswordChanges(this.host, {
      jobs: this.world.jobs ?? (() => []),
      isChanging: (spec) => {
        const [version, running] = [specVersion(spec), this.queries.atWork(spec.name)];
        const mayReturn = running.length > 0 && this.versions.fallback(spec, version) !== undefined;
        return mayReturn || running.some((one) => one.version !== version);
      },
      end: async (before) => {
        const after = { ...this.restarted(before), imageBuild: before.imageBuild };
        await this.skipTrials(after);
        await this.specs.add(before.name, (stored) => (stored === before ? after : stored));
        if (this.host.desired().services[before.name]?.version === after.version)
          this.history.note({ before, after, note: "its former passwords ended" });
      },
    });
  }

  private commandsForUsers(): ServicesCommands {
    return {
      services: () => this.list(),
      service: (name) => {
        this.refuseUnread();
        return this.view(name);
      },
      scaledServices: () =>
        this.queries
          .names()
          .flatMap((name) => (this.queries.specOf(name)?.scale ? this.view(name) : [])),
      putService: (spec, by) => this.put(spec, by),
      allServices: () => this.list().map((view) => this.withFacts(view)),
      prepareChange: () => this.host.settled(),
      editService: async (name, change, by) =>
        this.withFacts(await this.put(change(await this.stored(name, "changed")), by)),
      earlierDefinitions: (name) => this.history.definitions(name),
      restartService: (name, by) => this.restart(name, by),
      killInstance: (name, taskId) => this.kill(name, taskId),
      promoteService: (name) => this.promote(name),
      rollbackService: (name, to, by) => this.rollback(name, to, by),
      renewCertificate: (name) => this.renew(name),
      serviceHistory: (name) => this.versionsOf(name),
      deleteService: (name) => this.remove(name),
      retireService: (...asked) => this.retire(...asked),
      setMaintenance: (...asked) => this.setMaintenance(...asked),
      why: (name) => this.why(name),
      rollouts: () => this.rollouts(),
      abandonRollout: async (name) => this.versions.abandon(await this.stored(name, "cancelled")),
      resetDelay: (name) => this.resetDelay(name),
      dryRun: (spec) => this.dryRun(spec),
    };
  }

  desired(state: DesiredState, authoritative: boolean, at: Instant): SchedulerCall[] {
    const { specs, unread } = wantedServices(state);
    this.scheduler.setVolumes(this.volumes.in(state).items);
    const calls = this.passOn(this.scheduler.desired(specs, authoritative, at, unread), at);
    this.loads.look(this.queries.scaling);
    if (authoritative) void this.crashes.read();
    if (authoritative) this.retirement.look();
    if (authoritative) this.passwords.look();
    if (state.gone !== this.gone) this.retryExclusive(state);
    return calls;
  }

  /** A new master refuses their launches until a missing node is declared gone, which fed their back-off. */
  private retryExclusive({ gone, services }: DesiredState): void {
    const isNews = Object.keys(gone ?? {}).some((node) => !this.gone?.[node]);
    this.gone = gone;
    for (const { name, exclusive } of isNews ? Object.values(services) : [])
      if (exclusive) this.tell((at) => this.scheduler.tryAgain(name, at));
  }

  event(event: SchedulerEvent, at: Instant): SchedulerCall[] {
    return this.passOn(this.scheduler.event(event, at), at);
  }

  node(
    name: string,
    attributes: Readonly<Record<string, string>> | undefined,
    at: Instant,
  ): SchedulerCall[] {
    if (attributes) this.rebalanceMs = at.nowMs + joinedMs;
    return this.passOn(this.scheduler.node(name, attributes, at), at);
  }

  tick(at: Instant): SchedulerCall[] {
    if (!this.host.recovering()) this.scheduler.noteRecovered(at);
    if (this.rebalanceMs <= at.nowMs) this.rebalanceMs = this.scheduler.rebalance(at) ?? Infinity;
    return this.passOn(this.scheduler.tick(at), at);
  }

  deadlineMs(): number | undefined {
    const nextMs = Math.min(this.scheduler.deadlineMs() ?? Infinity, this.rebalanceMs);
    return nextMs === Infinity ? undefined : nextMs;
  }

  wanted(state: DesiredState): readonly ServiceSpec[] {
    return Object.values(wantedServices(state).specs);
  }

  declared(): Declared[] {
    return Object.values(this.host.desired().services).map((spec) => ({ kind: "service", spec }));
  }

  imagesInUse(): ImageUse[] {
    return Object.values(this.host.desired().services).map(useOf);
  }

  earlierImages(): Promise<ImageUse[]> {
    return earlierImages(this.versions.records, this.history.records);
  }

  /** The nodes with a ready instance of the service. */
  readyOn(name: string): readonly string[] {
    return this.queries.readyOn(name);
  }

  /** `ADDRESS:PORT` of the instances that shall get requests. */
  serversOf(name: string): string[] {
    return this.queries.serving(name).flatMap(({ node, spec }) => {
      const [address, port] = [this.host.addressOf(node), mainPortOf(spec)];
      return address === undefined || port === undefined ? [] : `${address}:${port}`;
    });
  }

  hasUnready(name: string): boolean {
    return this.queries.hasUnready(name);
  }

  /** Gives the scheduler an input that does not come from the master. */
  private tell(input: (at: Instant) => SchedulerCall[]): void {
    this.host.run((at) => this.passOn(input(at), at));
  }

  /** Carries out the scheduler's requests, and returns its calls for the kernel. */
  private passOn(calls: SchedulerCall[], at: Instant): SchedulerCall[] {
    const { scheduler } = this;
    // An answer leads to another decision, which may have further requests.
    for (let all = scheduler.takeRequests(); all.length > 0; all = scheduler.takeRequests())
      for (const request of all) this.carryOut(request, at, calls);
    this.canaries.look();
    if (this.queries.hasReporters) this.reports.look();
    return calls;
  }

  private carryOut(request: Request, at: Instant, calls: SchedulerCall[]): void {
    switch (request.kind) {
      case "job": {
        const job = this.takeStep(request.spec, request.version, at);
        for (const call of this.scheduler.answer(request.spec, { job }, at)) calls.push(call);
        break;
      }
      case "former-version":
        this.findFormer(request.spec);
        break;
      case "folders":
        this.folders?.begin(request.spec, request.node);
        break;
      case "homes":
        this.homes.note(request.name, request.nodes);
        break;
      case "self-test":
        this.selfTests?.begin(request.instance, request.version);
        break;
      case "stop-members":
        this.members.look();
        break;
      case "verdict":
        this.versions.take(request.judged);
        break;
      case "crash-loop":
        this.crashes.note(request.loop);
    }
  }

  /** Stores another definition of a service, and remembers who wanted it. */
  private async commit(change: Change, { endsFormer = false } = {}): Promise<ServiceView> {
    // A rename must not open a site that is closed.
    const isClosed =
      !change.before && this.world.domains?.inheritsMaintenance(change.after) === true;
    await this.specs.put(change.after, { endsFormer, isClosed });
    this.history.note(change);
    return inTurn(this.host, () => this.view(change.after.name));
  }

  private async put(asked: ServiceSpec, by?: string): Promise<ServiceView> {
    await this.host.settled();
    const store = (): Promise<ServiceView> => this.store(asked, by);
    return this.world.domains?.claim(asked, store) ?? store();
  }

  /** Writes only what changes. */
  private async store(asked: ServiceSpec, by?: string): Promise<ServiceView> {
    this.refuseWrongVolumes(asked);
    await this.versions.endRollback(asked.name);
    const equipped = await this.equip(asked);
    const present = this.host.desired().services[asked.name];
    const wanted = await this.earlier.withGoodImage(present, equipped);
    const wasRetired = await this.retirement.cancel(asked.name);
    const desired = this.host.desired();
    const stored = isUnread(desired, wanted.name) ? undefined : desired.services[wanted.name];
    const kept = this.scheduler.keepVersion(stored, wanted);
    // A service that is destroyed and created gets new instances, as `terraform apply -replace` asks.
    const spec = wasRetired ? this.restarted(kept) : kept;
    await this.versions.endSkip(spec);
    await this.tryAgain(spec);
    return stored && stored === this.host.desired().services[spec.name] && sameSpec(stored, spec)
      ? inTurn(this.host, () => this.view(spec.name))
      : this.commit({ before: stored, after: spec, by });
  }

  /** Earlier failures of this version must not decide the deploy that asks for it again. */
  private async tryAgain(spec: ServiceSpec): Promise<void> {
    const { name, beforeUpdate } = spec;
    const version = specVersion(spec);
    const view = this.queries.view(name, this.kernelView());
    const isPresent = view?.version === version;
    if (isPresent && !view.step && view.phase !== "failing") return;
    if (beforeUpdate !== undefined) await this.world.renewStep?.(stepOf(spec, version));
    if (isPresent) this.tell((at) => this.scheduler.tryAgain(name, at));
  }

  private refuseWrongVolumes({ name, volumes, instances }: ServiceSpec): void {
    if (!volumes) return;
    const { items } = this.volumes.in(this.host.desired());
    const { mistake } = new VolumeNeed(items, volumes, Math.max(0, instances - 1));
    if (mistake) throw new ControlError("conflict", `service '${name}' cannot run: ${mistake}`);
  }

  /** The service needs another certificate, which replaces its instances like any new version. */
  async equipAgain(name: string): Promise<void> {
    const stored = this.host.desired().services[name];
    if (!stored || isUnread(this.host.desired(), name)) return;
    const after = await this.equipped(stored);
    // A renewal must not wait for a person, nor promote a canary that does.
    if (!this.view(name).canary) await this.skipCanary(after);
    // Another definition was stored meanwhile, and it has its secrets.
    if (this.host.desired().services[name] !== stored) return;
    if (!sameSpec(stored, after))
      await this.commit({ before: stored, after, note: "another certificate" });
  }

  /** A stored definition with the present certificate. */
  private async equipped(spec: ServiceSpec): Promise<ServiceSpec> {
    return inheritVersion(spec, await this.equip({ ...spec, version: undefined }));
  }

  private equip(spec: ServiceSpec): Promise<ServiceSpec> {
    return this.world.certificates?.equip(spec) ?? Promise.resolve(spec);
  }

  private async skipCanary(spec: ServiceSpec): Promise<void> {
    if (spec.update?.canary !== undefined)
      await this.versions.promote(spec.name, specVersion(spec));
  }

  /** For a version whose program has run before. */
  private async skipTrials(spec: ServiceSpec): Promise<void> {
    await this.skipCanary(spec);
    if (spec.beforeUpdate !== undefined) await this.versions.skipJob(spec.name, specVersion(spec));
  }

  /** Works like an update to a new version with the same content, so it takes the tag anew. */
  private async restart(name: string, by?: string): Promise<ServiceView> {
    const before = await this.stored(name, "restarted");
    const after = this.restarted(before);
    return this.commit({ before, after, by, note: "restarted" }, { endsFormer: true });
  }

  private restarted({ formerSecrets: _former, ...spec }: ServiceSpec): ServiceSpec {
    return { ...spec, version: this.host.random.hex(6), imageBuild: undefined };
  }

  private kill(name: string, taskId: string): void {
    if (!this.queries.instance(name, taskId)) {
      if (this.host.recovering()) throw stillRecovering();
      const message = `service '${name}' has no task '${taskId}': 'covey tasks ${name}' lists them`;
      throw new ControlError("not-found", message);
    }
    this.tell((at) => this.scheduler.killInstance(name, taskId, at));
  }

  private async promote(name: string): Promise<ServiceView> {
    await this.stored(name, "promoted");
    const { canary, version } = this.view(name);
    if (!canary)
      throw new ControlError(
        "conflict",
        `service '${name}' tries out no new version, so version ${version} needs no promotion: see 'covey why ${name}'`,
      );
    await this.versions.promote(name, version);
    return this.view(name);
  }

  private async renew(name: string): Promise<ServiceView> {
    const stored = await this.stored(name, "given a new certificate");
    await this.world.certificates?.renew(stored);
    return this.view(name);
  }

  private async rollback(name: string, to?: string, by?: string): Promise<ServiceView> {
    const before = await this.stored(name, "rolled back");
    const after = await this.equipped(await this.earlier.forRollback(before, to));
    await this.skipTrials(after);
    const tookBack = specVersion(before);
    return this.commit({ before, after, by, note: `back from version ${tookBack}`, tookBack });
  }

  private async versionsOf(name: string): Promise<ServiceVersionView[]> {
    if (!this.host.desired().services[name]) throw unknownService(name);
    return this.earlier.views(name);
  }

  /** The service as it is stored, to be changed. `done` completes "it cannot be ...". */
  private async stored(name: string, done: string): Promise<ServiceSpec> {
    await this.host.settled();
    const desired = this.host.desired();
    if (isUnread(desired, name))
      throw new ControlError(
        "conflict",
        `'covey why ${name}' says why '${name}' cannot be ${done}`,
      );
    const stored = desired.services[name];
    if (!stored) throw unknownService(name);
    return stored;
  }

  private async setMaintenance(name: string, isOn: boolean): Promise<ServiceView> {
    const { domains } = await this.stored(name, "put into maintenance");
    if (isOn && !domains)
      throw new ControlError(
        "conflict",
        `maintenance closes the 'domains' of a service, but '${name}' has none: name a service that 'covey domains' lists`,
      );
    await this.specs.add(name, (stored) => ({ ...stored, maintenance: isOn || undefined }));
    return inTurn(this.host, () => this.view(name));
  }

  private async retire(
    name: string,
    hasHeir = false,
  ): ReturnType<ServicesCommands["retireService"]> {
    await this.host.settled();
    const spec = this.host.desired().services[name];
    if (spec) this.world.refuseRemoval?.(name);
    if (spec && hasHeir) this.world.domains?.expectHeir(spec);
    return { users: await this.retirement.retire(name) };
  }

  private async remove(name: string): Promise<void> {
    await this.host.settled();
    const desired = this.host.desired();
    if (!desired.services[name] && !isUnread(desired, name)) throw unknownService(name);
    this.world.refuseRemoval?.(name);
    if (desired.services[name]?.consulToken)
      await this.world.catalog?.revokeKeys(name).catch((error: unknown) => {
        throw new ControlError("store-unavailable", errorMessage(error));
      });
    await this.specs.delete(name);
    this.forget(name);
  }

  private forget(name: string): void {
    this.versions.forget(name);
    this.history.forget(name);
    this.crashes.forget(name);
    this.homes.forget(name);
  }

  private list(): ServiceView[] {
    this.refuseUnread();
    const kernel = this.kernelView();
    return this.queries.names().map((name) => this.view(name, kernel));
  }

  private withFacts(view: ServiceView): ServiceView {
    const { marathon, imageBuild } = this.host.desired().services[view.spec.name] ?? {};
    return { ...view, spec: { ...view.spec, marathon, imageBuild } };
  }

  /** The problems that the service's own checks report. */
  reportsOf(name: string): readonly Report[] {
    return this.reports.viewOf(name).reports ?? [];
  }

  private view(name: string, kernel = this.kernelView()): ServiceView {
    const view = this.queries.view(name, kernel);
    if (!view) throw unknownService(name);
    const rolledBack = this.versions.rolledBack(name, view.version);
    const stored = this.host.desired().services[name];
    const fallback = stored && this.versions.fallback(stored, view.version);
    return {
      ...view,
      ...this.reports.viewOf(name),
      spec: this.world.certificates?.shown(view.spec) ?? view.spec,
      ...(rolledBack && { rolledBack }),
      ...(fallback && { fallback }),
      ...(!kernel.recovering && this.unfinishedOf(stored, view)),
      ...(stored && this.publishingOf(stored)),
      ...this.retirement.viewOf(name),
      ...this.passwords.viewOf(name),
    };
  }

  private publishingOf(
    stored: ServiceSpec,
  ): Pick<ServiceView, "certificate" | "routes" | "maintenance" | "dns"> {
    const certificate = this.world.certificates?.view(stored);
    const routes = this.world.domains?.view(stored);
    const dns = this.world.dns?.view(stored);
    return {
      ...(dns && { dns }),
      ...(certificate && { certificate }),
      ...(routes && { routes }),
      ...(stored.maintenance && { maintenance: true }),
    };
  }

  private unfinishedOf(
    stored: ServiceSpec | undefined,
    { phase }: ServiceView,
  ): Pick<ServiceView, "unfinished"> {
    if (!stored || phase === "running") return {};
    return { unfinished: !this.queries.wasReached(stored.name) && !this.versions.isOver(stored) };
  }

  /** An old copy may lack a service, so it must not answer that there is none. */
  private refuseUnread(): void {
    const reason = this.host.unread();
    if (reason) throw reason;
  }

  private why(name: string): WhyView {
    this.refuseUnread();
    const why = this.queries.why(name, this.kernelView());
    if (!why) throw unknownService(name);
    const { retired } = this.retirement.viewOf(name);
    const ofRetired = "a deploy has removed it, and it runs until nothing leads to it";
    return retired ? { ...why, summary: `${why.summary}; ${ofRetired}` } : why;
  }

  private rollouts(): Rollout[] {
    if (this.host.recovering()) throw stillRecovering();
    this.refuseUnread();
    return this.queries.rollouts(instantOf(this.host.clock)).map((one) => {
      const spec = one.isOver ? undefined : this.queries.specOf(one.name);
      return spec ? { ...one, isOver: this.versions.isOver(spec) } : one;
    });
  }

  private resetDelay(name: string): void {
    if (!this.queries.specOf(name)) throw unknownService(name);
    this.tell((at) => this.scheduler.tryAgain(name, at));
  }

  private dryRun(spec: ServiceSpec): DryRunView {
    if (this.host.recovering()) throw stillRecovering();
    this.refuseUnread();
    const stored = this.host.desired().services[spec.name];
    const equipped = this.world.certificates?.equipNow(spec) ?? spec;
    const supply = this.host.pool?.declaredSupply(spec.name) ?? this.host.supply();
    return this.queries.dryRun(this.scheduler.keepVersion(stored, equipped), supply);
  }

  private kernelView(): KernelView {
    const { host } = this;
    return {
      refusals: host.refusals(),
      recovering: host.recovering(),
      agents: host.agents?.(),
      nowMs: host.clock.nowMs(),
    };
  }
}

function masterKnown(host: FrameworkHost, world: ServicesWorld, homes: HomeRecords): MasterKnown {
  return {
    hasSelfTests: world.askSelfTest !== undefined,
    asksFolders: world.askFolders !== undefined,
    homes,
    leavingDns: (spec) => world.dns?.leaving(spec) ?? [],
    supply: () => host.supply(),
    declaredSupply: (name) => host.pool?.declaredSupply(name) ?? host.supply(),
    isRoomComing: (sight) => wantsOf(sight).some((want) => host.pool?.isRoomComing(want)),
  };
}

function stepOf({ name, beforeUpdate = "", revision }: ServiceSpec, version: string): Step {
  return { name: beforeUpdate, of: `service/${name}`, version, revision };
}

function unknownService(name: string): ControlError {
  return new ControlError(
    "not-found",
    `there is no service '${name}': 'covey services' lists those there are`,
  );
}
