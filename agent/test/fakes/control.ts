import type { BackupView } from "../../src/contract/backup";
import type { CommandedFramework } from "../../src/ports/control";
import type {
  AgentView,
  KeysView,
  MasterTerm,
  MasterView,
  MemberView,
  NodeView,
  RecoveryView,
  ServiceVersionView,
  ServiceView,
  RaisedProblem,
  StatusView,
  TaskView,
  VolumeView,
  VotersView,
  DryRunView,
  WhyView,
  FrameworkView,
  FrameworkWhyView,
  OfferView,
  RoleView,
  Supply,
} from "../../src/contract/index";
import type { Declarations } from "../../src/ports/control/operators";
import type { ServicesCommands } from "../../src/frameworks/services/commands";
import type { ServiceSpec } from "../../src/model/service";
import {
  ControlError,
  type AgentControl,
  type Control,
  type DrainEnd,
  type MasterControl,
  type RecoveryOrder,
} from "../../src/ports/control";
import type { ActivityView } from "../../src/contract/console";
import type { AuditQuery, AuditView } from "../../src/contract/audit";
import {
  emptySummary,
  search,
  type StoredEntry,
  summaryWith,
} from "../../src/master/term/audit-pages";
import type { AuditReport } from "../../src/ports/control/watch";
import type {
  AgentFigures,
  Inventory,
  ListedTask,
  MasterFigures,
} from "../../src/ports/control/figures";
import {
  sampleDryRun,
  sampleMembers,
  sampleWhy,
  sampleFrameworkWhy,
  sampleSupply,
} from "../samples/answers";
import { sampleAgentFigures, sampleInventory, sampleMasterFigures } from "../samples/figures";
import {
  sampleKeys,
  sampleNode,
  sampleService,
  sampleTask,
  sampleVoters,
  sampleRole,
} from "../samples/views";
import type { MaintenanceWindow } from "../../src/model/node/maintenance";
import type { Principal } from "../../src/model/principal";
import { FakeJobs } from "./fake-jobs";
import type { ReservationChange } from "../../src/model/sharing/reservations";
import type { RoleChange, RoleTerms } from "../../src/model/sharing/role";
import type {
  Allocations,
  FrameworkOperation,
  Subscription,
} from "../../src/ports/control/frameworks";
import type { MaintenanceStatus, ReservedOnNode } from "../../src/ports/control/operators";

/** Records calls in `calls`. */
abstract class RecordedCalls {
  readonly calls: string[] = [];
  /** Thrown by the next call that changes or lists something of the cluster. */
  fails: Error | undefined;

  protected enter(call: string): void {
    this.calls.push(call);
    const error = this.fails;
    this.fails = undefined;
    if (error) throw error;
  }

  protected change(call: string): Promise<void> {
    return Promise.resolve().then(() => {
      this.enter(call);
    });
  }
}

/** The part of the fake cluster that concerns frameworks, roles and reservations. */
class FakeSharing extends RecordedCalls {
  frameworkViews: FrameworkView[] = [];
  offerViews: OfferView[] = [];
  allocationsNow: Allocations = { offers: [], held: [], nodes: new Map() };
  roleViews: RoleView[] = [];
  reservedViews: ReservedOnNode[] = [];
  maintenanceStatus: MaintenanceStatus = { windows: [], down: [], answers: [] };
  known: readonly Principal[] = [];

  subscribe(): Promise<Subscription> {
    return Promise.reject(new Error("this fake has no frameworks to subscribe"));
  }

  teardown(frameworkId: string): Promise<void> {
    return this.change(`teardown ${frameworkId}`);
  }

  frameworks(): FrameworkView[] {
    this.enter("frameworks");
    return this.frameworkViews;
  }

  allocations(): Allocations {
    this.enter("allocations");
    return this.allocationsNow;
  }

  offers(): OfferView[] {
    this.enter("offers");
    return this.offerViews;
  }

  operations(): readonly FrameworkOperation[] {
    this.enter("operations");
    return [];
  }

  whyFramework(framework: string): FrameworkWhyView {
    this.enter(`why ${framework}`);
    return sampleFrameworkWhy(framework);
  }

  supplyOf(framework: string, role?: string): Supply {
    this.enter(`supply ${framework}${role === undefined ? "" : ` in ${role}`}`);
    return sampleSupply();
  }

  maintenance(): MaintenanceStatus {
    this.enter("maintenance");
    return this.maintenanceStatus;
  }

  async scheduleMaintenance(windows: readonly MaintenanceWindow[]): Promise<void> {
    await this.change(`maintenance ${JSON.stringify(windows)}`);
  }

  async startMaintenance(nodes: readonly string[]): Promise<void> {
    await this.change(`down ${nodes.join(" ")}`);
  }

  async stopMaintenance(nodes: readonly string[]): Promise<void> {
    await this.change(`up ${nodes.join(" ")}`);
  }

  async deactivate(node: string): Promise<void> {
    await this.change(`deactivate ${node}`);
  }

  async reactivate(node: string): Promise<void> {
    await this.change(`reactivate ${node}`);
  }

  reserved(): ReservedOnNode[] {
    this.enter("reserved");
    return this.reservedViews;
  }

  async changeReserved(node: string, change: ReservationChange): Promise<void> {
    await this.change(`${change.kind} ${node}`);
  }

  role(name: string): RoleView {
    const view = this.roles().find((one) => one.name === name);
    if (!view) throw new ControlError("not-found", `there is no role '${name}'`);
    return view;
  }

  roles(): RoleView[] {
    this.enter("roles");
    return this.roleViews;
  }

  async putRole(role: RoleTerms): Promise<RoleView> {
    await this.change(`role ${role.name}`);
    const view = sampleRole(role);
    this.roleViews = [...this.roleViews.filter((one) => one.name !== role.name), view];
    return view;
  }

  changeRoles(changes: readonly RoleChange[]): Promise<void> {
    return this.change(`roles ${JSON.stringify(changes)}`);
  }

  deleteRole(name: string): Promise<void> {
    return this.change(`delete role ${name}`);
  }

  principals(): readonly Principal[] {
    this.enter("principals");
    return this.known;
  }

  declarations(): Declarations {
    return { principals: this.known, nodes: 1, things: () => [], hasNetwork: () => false };
  }

  async putPrincipal(principal: Principal): Promise<Principal> {
    await this.change(`principal ${principal.name}`);
    this.known = [...this.known.filter(({ name }) => name !== principal.name), principal];
    return principal;
  }

  async deletePrincipal(name: string): Promise<void> {
    await this.change(`delete principal ${name}`);
    this.known = this.known.filter((one) => one.name !== name);
  }
}

/** The part of the fake cluster that its watchers read. */
class FakeWatch extends FakeSharing {
  live: ListedTask[] = [];
  ended: ListedTask[] = [];
  /** Newest first. */
  noted: readonly StoredEntry[] = [];
  /** Why the audit log cannot be written. */
  recordFails: Error | undefined;
  volumeViews: VolumeView[] = [];
  #revision = 0;

  /** Tests change the fake from outside, so anything may have changed at any time. */
  revision(): number {
    return ++this.#revision;
  }

  liveTasks(): readonly ListedTask[] {
    this.enter("live tasks");
    return this.live;
  }

  endedTasks(): readonly ListedTask[] {
    return this.ended;
  }

  backup(): BackupView {
    return { pausedJobs: [] };
  }

  backupProblems(): RaisedProblem[] {
    return [];
  }

  receiverProblems(): RaisedProblem[] {
    return [];
  }

  certificateProblems(): RaisedProblem[] {
    return [];
  }

  imageProblems(): RaisedProblem[] {
    return [];
  }

  volumes(): VolumeView[] {
    return this.volumeViews;
  }

  activity(): readonly ActivityView[] {
    return this.noted.filter(({ outcome }) => outcome === "done");
  }

  audit(query: AuditQuery): Promise<AuditView> {
    const index = new Map([["1-1", this.noted.reduce(summaryWith, emptySummary(0))]]);
    return search(index, () => Promise.resolve(this.noted.toReversed()), query);
  }

  storeProblems(): RaisedProblem[] {
    return [];
  }

  record(report: AuditReport): Promise<void> {
    if (this.recordFails) return Promise.reject(this.recordFails);
    const others = this.noted.filter(({ key }) => key === undefined || key !== report.key);
    const id = `1-1-${String(others.length).padStart(6, "0")}`;
    this.noted = [{ id, atMs: 0, ...report }, ...others];
    return Promise.resolve();
  }
}

/**
 * A fake cluster behind the port that the API uses. `calls` records the calls, and `fails` makes
 * the next one fail.
 */
export class FakeControl
  extends FakeWatch
  implements AgentControl, MasterControl, ServicesCommands
{
  readonly jobs = new FakeJobs();
  isMaster = true;
  knownMaster: MasterView | undefined;
  statusVoters: StatusView["voters"] = ["n1", "n2", "n3"].map((name) => ({
    name,
    status: "alive",
  }));
  serviceViews: ServiceView[] = [];
  votersView: VotersView = sampleVoters();
  nodeViews: NodeView[] = [sampleNode("n1"), sampleNode("n2")];
  agentFigures: AgentFigures = sampleAgentFigures();
  clusterFigures: MasterFigures = sampleMasterFigures();
  listed: Inventory = sampleInventory();
  taskViews: TaskView[] = [sampleTask("web.1", "web"), sampleTask("api.1", "api")];
  #leave: (options: { readonly stopTasks: boolean }) => void = () => undefined;
  /** Resolves when `leave` is called. */
  readonly left = new Promise<{ readonly stopTasks: boolean }>((resolve) => {
    this.#leave = resolve;
  });

  /** The roles of this node's tasks. */
  readonly taskRoles = new Map<string, string>();
  readonly taskSpecs = new Map<string, ReturnType<AgentControl["specOf"]>>();

  /** Base URLs by node. */
  readonly apis = new Map<string, string>();

  constructor(readonly node = "n1") {
    super();
  }

  apiOf(node: string): string | undefined {
    return this.apis.get(node);
  }

  roleOf(task: string): string | undefined {
    return this.taskRoles.get(task);
  }

  specOf(task: string): ReturnType<AgentControl["specOf"]> {
    return this.taskSpecs.get(task);
  }

  control(): Control {
    return { agent: this, master: this.isMaster ? this : undefined };
  }

  status(): StatusView {
    return {
      cluster: "demo",
      datacenter: "dc1",
      node: this.node,
      version: "0.1.0",
      term: 7,
      master: this.knownMaster,
      voters: this.statusVoters,
      members: { alive: 3, suspect: 0, dead: 0, left: 0 },
      consul: undefined,
      docker: undefined,
    };
  }

  agent(): AgentView {
    return {
      node: this.node,
      version: "0.1.0",
      pid: 4242,
      joined: true,
      attached: true,
      unhealthy: undefined,
      tasks: 1,
      configHash: "abc",
    };
  }

  members(): MemberView[] {
    return sampleMembers();
  }

  figures(): AgentFigures {
    return this.agentFigures;
  }

  master(): { readonly self: boolean; readonly view: MasterView } | undefined {
    return (
      this.knownMaster && { self: this.knownMaster.name === this.node, view: this.knownMaster }
    );
  }

  leave(options: { readonly stopTasks: boolean }): Promise<void> {
    this.#leave(options);
    return Promise.resolve();
  }

  async recover({ voters, lost }: RecoveryOrder): Promise<RecoveryView> {
    await this.change(`recover ${voters.join()} without ${lost.join()}`);
    return { voters, removed: lost, consul: "Consul has a leader, so nothing was changed" };
  }

  async recoverConsul(): Promise<string> {
    await this.change("recover Consul");
    return "Consul has a leader, so nothing was changed";
  }

  nodes(): NodeView[] {
    this.enter("nodes");
    return this.nodeViews;
  }

  async drain(node: string, deadlineMs: number, end?: DrainEnd): Promise<boolean> {
    await this.change(["drain", node, deadlineMs, end].join(" ").trim());
    return true;
  }

  revoke(node: string): Promise<void> {
    return this.change(`revoke ${node}`);
  }

  undrain(node: string): Promise<void> {
    return this.change(`undrain ${node}`);
  }

  async transfer(to: string | undefined): Promise<MasterTerm> {
    await this.change(`transfer ${to ?? ""}`);
    return { name: to ?? "n2", term: 8 };
  }

  voters(): VotersView {
    this.enter("voters");
    return this.votersView;
  }

  async setVoters(names: readonly string[], awaitUnknown = false): Promise<VotersView> {
    await this.change(`voters ${names.join(" ")}${awaitUnknown ? ", known or not" : ""}`);
    return { ...this.votersView, wanted: names };
  }

  keys(): KeysView {
    this.enter("keys");
    return sampleKeys();
  }

  async rotateKeys(): Promise<KeysView> {
    await this.change("rotate keys");
    return sampleKeys();
  }

  forget(node: string): Promise<void> {
    return this.change(`forget ${node}`);
  }

  placeOf(taskId: string): string | undefined {
    return this.tasks().find(({ id }) => id === taskId)?.node;
  }

  tasks(): TaskView[] {
    this.enter("tasks");
    return this.taskViews;
  }

  masterFigures(): MasterFigures {
    this.enter("figures");
    return this.clusterFigures;
  }

  inventory(): Inventory {
    this.enter("inventory");
    return this.listed;
  }

  /** The framework's name determines the type of its commands. */
  commandsOf<Commands extends object>({ name }: CommandedFramework<Commands>): Commands {
    const own = new Map<string, object>([
      ["jobs", this.jobs],
      ["network", { problems: () => [] }],
      ["domains", { problems: () => [], domains: () => [] }],
      ["requests", { problems: () => [] }],
      ["dns", { problems: () => [] }],
      ["what-if", { problems: () => [] }],
      ["fence", { problems: () => [] }],
    ]);
    return (own.get(name) ?? this) as Commands;
  }

  scaledServices(): ServiceView[] {
    return this.serviceViews.filter(({ scale }) => scale);
  }

  services(): ServiceView[] {
    this.enter("services");
    return this.serviceViews;
  }

  service(name: string): ServiceView {
    const view = this.services().find((one) => one.spec.name === name);
    if (!view) throw new ControlError("not-found", `there is no service '${name}'`);
    return view;
  }

  async putService(spec: ServiceSpec): Promise<ServiceView> {
    await this.change(`put ${spec.name}`);
    const view = sampleService(spec);
    this.serviceViews = [...this.serviceViews.filter((one) => one.spec.name !== spec.name), view];
    return view;
  }

  restartService(name: string): Promise<ServiceView> {
    return this.changeService(name, `restart ${name}`);
  }

  killInstance(name: string, taskId: string): void {
    void this.changeService(name, `kill ${taskId}`);
  }

  promoteService(name: string): Promise<ServiceView> {
    return this.changeService(name, `promote ${name}`);
  }

  renewCertificate(name: string): Promise<ServiceView> {
    return this.changeService(name, `renew ${name}`);
  }

  rollbackService(name: string, to?: string): Promise<ServiceView> {
    return this.changeService(name, `rollback ${name} to ${to ?? "the last good version"}`);
  }

  /** The answer of `serviceHistory`, whatever the service. */
  history: ServiceVersionView[] = [];

  serviceHistory(): Promise<ServiceVersionView[]> {
    return Promise.resolve(this.history);
  }

  prepareChange(): Promise<void> {
    return Promise.resolve();
  }

  allServices(): ServiceView[] {
    return this.services();
  }

  editService(name: string): Promise<ServiceView> {
    return this.changeService(name, `edit ${name}`);
  }

  earlierDefinitions(): Promise<ServiceView["spec"][]> {
    return Promise.resolve([]);
  }

  private async changeService(name: string, change: string): Promise<ServiceView> {
    await this.change(change);
    const view = this.serviceViews.find((one) => one.spec.name === name);
    if (!view) throw new ControlError("not-found", `there is no service '${name}'`);
    return view;
  }

  async deleteService(name: string): Promise<void> {
    await this.change(`delete ${name}`);
    if (!this.serviceViews.some((one) => one.spec.name === name))
      throw new ControlError("not-found", `there is no service '${name}'`);
    this.serviceViews = this.serviceViews.filter((one) => one.spec.name !== name);
  }

  retireService(name: string): Promise<{ users: string[] }> {
    return this.deleteService(name).then(() => ({ users: [] }));
  }

  async setMaintenance(name: string, isOn: boolean): Promise<ServiceView> {
    await this.change(`maintenance ${name} ${isOn}`);
    return { ...this.service(name), ...(isOn && { maintenance: true }) };
  }

  why(service: string): WhyView {
    this.enter(`why ${service}`);
    return sampleWhy(service);
  }

  rollouts(): never[] {
    return [];
  }

  abandonRollout(name: string): Promise<void> {
    this.enter(`abandon the rollout of ${name}`);
    return Promise.resolve();
  }

  resetDelay(name: string): void {
    this.enter(`reset the delay of ${name}`);
  }

  dryRun(spec: ServiceSpec): DryRunView {
    this.enter(`dry run ${spec.name}`);
    return sampleDryRun(spec);
  }
}
