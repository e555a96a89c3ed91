import type { MasterTerm, NodeView } from "../contract/index";
import type { Member } from "../model/mesh/member";
import type { CommandedFramework, MasterControl } from "../ports/control";
import { ControlError, stillRecovering } from "../ports/control";
import type { MasterFigures } from "../ports/control/figures";
import type { WatchControl } from "../ports/control/watch";
import type { Instant } from "../ports/framework";
import type { AgentGate } from "../ports/master-link";
import {
  allocationsOf,
  inventoryOf,
  liveTasksOf,
  offerViews,
  eligibilityOf,
  nodeViews,
  taskViews,
} from "./views/views";
import { revoking } from "../model/node/revocation";
import { admittedNode, drain, undrain } from "./operations/drains";
import { masterFigures } from "./views/figures";
import type { KeyRing } from "../model/mesh/key-ring";
import { frameworkSupply, frameworkWhy } from "./views/framework-why";
import { declareGone } from "./kernel/gone-nodes";
import type { Kernel } from "./kernel/kernel";
import { KeyRotation, keyUsers } from "./operations/key-rotation";
import {
  maintenanceStatus,
  scheduleMaintenance,
  setDeactivated,
  startMaintenance,
  stopMaintenance,
} from "./operations/maintenance-changes";
import { principalsControl } from "./operations/principal-changes";
import { changeRoles, deleteRole, putRole, readRole, readRoles } from "./operations/role-changes";
import { chooseSuccessor } from "./operations/successor";
import type { Offices } from "../ports/master-access";
import { Term, type TermWorld } from "./term/term";
import { readableVoters } from "./term/unread-values";
import { type ElectorateDoor, VoterChanges } from "./operations/voter-changes";

export interface MasterDependencies extends Omit<TermWorld, "offices" | "forget"> {
  readonly gate: AgentGate;
  /** This node's name. */
  readonly self: string;
  readonly electorate: ElectorateDoor;
  /** The mesh's keys in this node's configuration. */
  foundingRing(): KeyRing;
  /** Resolves when `to` is master. Throws ControlError if it does not become master in time. */
  handOver(to: string): Promise<MasterTerm>;
  /**
   * The term has ended before the election knows it: a higher term has claimed the store, or the
   * term hit an internal error. It is stopped already.
   */
  onDeposed(term: number, reason: string): void;
}

/** The agent's readiness to be master: idle until `start`, then one `Term` at a time. */
export class Master {
  readonly control: MasterControl;
  private current: Term | undefined;
  private changes: VoterChanges | undefined;
  private rotation: KeyRotation | undefined;

  constructor(private readonly deps: MasterDependencies) {
    this.control = this.makeControl();
  }

  get acting(): boolean {
    return this.current !== undefined;
  }

  /** Never starts a term twice. A running term is stopped first. */
  start(term: number): void {
    this.stop(`term ${term} begins`);
    const world = {
      ...this.deps,
      offices: () => this.offices(),
      forget: (node: string) => this.forget(node),
    };
    const current = new Term(term, world, (higher, reason) => {
      if (this.current !== current) return;
      this.stop(reason);
      this.deps.onDeposed(higher, reason);
    });
    this.current = current;
    const { self } = this.deps;
    current.note({ kind: "cluster", name: self, text: `${self} became master in term ${term}` });
    current.start();
    if (this.current !== current) return;
    this.changes = this.voterChanges(current);
    this.changes.start();
    this.rotation = this.keyRotation(current);
    this.rotation.start();
    this.deps.gate.serve({
      message: (connection, message) => current.agentSaid(connection, message),
      closed: (connection, reason) => current.agentGone(connection, reason),
      isResting: () => current.rest.isOn,
    });
  }

  stop(reason: string): void {
    const { current } = this;
    if (!current) return;
    this.current = undefined;
    this.changes?.stop();
    this.changes = undefined;
    this.rotation?.stop();
    this.rotation = undefined;
    this.deps.gate.serve(undefined);
    current.stop(reason);
  }

  /** The lease had expired and holds again. */
  resume(): void {
    this.current?.resume();
  }

  memberChanged(member: Member): void {
    this.current?.memberChanged(member);
  }

  private makeControl(): MasterControl {
    return {
      nodes: () => this.nodes(),
      drain: async (...order) => drain(this.acted(), ...order),
      undrain: async (node) => undrain(this.acted(), node),
      revoke: async (name, atMs) => {
        const { writer } = this.acted();
        await writer.settled();
        await writer.commit(revoking(writer.desired, { name, atMs }));
      },
      forget: (node) => this.forget(node),
      transfer: async (to) => this.deps.handOver(chooseSuccessor(this.nodes(), this.deps.self, to)),
      voters: () => this.running(this.changes).view(),
      setVoters: async (...wish) => this.running(this.changes).want(...wish),
      keys: () => this.running(this.rotation).view(),
      rotateKeys: async () => this.running(this.rotation).rotate(),
      tasks: () => taskViews(this.recovered().kernel),
      placeOf: (taskId) => this.recovered().kernel.placeOf(taskId),
      masterFigures: () => this.figures(),
      inventory: () => inventoryOf(this.recovered(), this.nodes()),
      commandsOf: (framework) => this.commandsOf(framework),
      subscribe: async (request, listener) => this.acted().schedulers.subscribe(request, listener),
      teardown: async (id) => this.acted().schedulers.teardown(id),
      frameworks: () => this.acted().schedulers.views(),
      operations: () => this.acted().schedulers.allOperations(),
      allocations: () => allocationsOf(this.acted().kernel),
      offers: () => offerViews(this.acted().kernel, this.acted().now()),
      whyFramework: (id) => {
        const { kernel, now } = this.withFramework(id);
        return frameworkWhy(kernel, id, now);
      },
      supplyOf: (id, role) => {
        this.recovered();
        const { kernel, now } = this.withFramework(id);
        return frameworkSupply(kernel, id, now, role);
      },
      reserved: () => this.acted().reservations.reserved(),
      changeReserved: async (node, change) => this.acted().reservations.change(node, change),
      maintenance: () => maintenanceStatus(this.acted()),
      scheduleMaintenance: async (windows) => scheduleMaintenance(this.acted(), windows),
      startMaintenance: async (names) => startMaintenance(this.acted(), names),
      stopMaintenance: async (names) => stopMaintenance(this.acted(), names),
      deactivate: async (name) => setDeactivated(this.acted(), name, true),
      reactivate: async (name) => setDeactivated(this.acted(), name, false),
      roles: () => readRoles(this.acted()),
      role: (name) => readRole(this.acted(), name),
      putRole: async (role) => putRole(this.acted(), role),
      changeRoles: async (changes, options = { force: false }) =>
        changeRoles(this.acted(), changes, options),
      deleteRole: async (name) => deleteRole(this.acted(), name),
      ...principalsControl(() => this.acted()),
      ...this.watchControl(),
    };
  }

  private watchControl(): WatchControl {
    return {
      revision: () => this.acted().revision,
      liveTasks: () => liveTasksOf(this.recovered().kernel),
      endedTasks: () => this.acted().kernel.lastEnded(),
      activity: () => {
        const { writer, audit } = this.acted();
        const unread = writer.unread();
        if (unread) throw unread;
        return audit.activity();
      },
      audit: async (query) => this.acted().audit.search(query),
      storeProblems: () => this.acted().storeProblems(),
      record: async (report) => this.acted().audit.record(report),
    };
  }

  private figures(): MasterFigures {
    const { kernel, writer, begun } = this.acted();
    const uptimeMs = this.deps.clock.nowMs() - begun.nowMs;
    const store = writer.figures();
    return masterFigures({ kernel, members: this.deps.members(), uptimeMs, store });
  }

  private offices(): Offices {
    return { master: this.deps.self, voters: this.deps.electorate.current().voters };
  }

  private nodes(): NodeView[] {
    const offices = this.offices();
    return nodeViews(this.acted().kernel, this.deps.members(), offices, this.deps.clock.wallMs());
  }

  private voterChanges(term: Term): VoterChanges {
    const { deps } = this;
    return new VoterChanges({
      ...deps,
      names: () => this.nodes().map(({ name }) => name),
      node: (name) => eligibilityOf(term.kernel, deps.members(), name),
      desired: () => (term.writer.unread() ? undefined : readableVoters(term.writer.desired)),
      commit: (changes) => term.writer.commit(changes),
    });
  }

  private keyRotation(term: Term): KeyRotation {
    const { deps } = this;
    const { writer, links, kernel } = term;
    return new KeyRotation({
      ...deps,
      users: () => keyUsers(kernel.nodes(), deps.members(), links.keyVersions),
      desired: () => (writer.unread() ? undefined : writer.desired),
      settled: () => writer.settled(),
      commit: (changes) => writer.commit(changes),
      give: (node, ring) => links.send(node, { kind: "keys", term: term.term, ring }),
    });
  }

  /** Returns a part of the current term. Throws ControlError without one. */
  private running<T>(work: T | undefined): T {
    this.acted();
    if (work) return work;
    throw stillRecovering();
  }

  private async forget(name: string): Promise<void> {
    const term = this.acted();
    await term.writer.settled();
    admittedNode(term, name);
    // Otherwise a new node with the same name would begin deactivated.
    await setDeactivated(term, name, false);
    await term.writer.commit([
      { kind: "delete-node", name },
      { kind: "put-reserved", node: name, reserved: undefined },
      ...declareGone(term.writer.desired.gone ?? {}, name, this.deps.clock.wallMs()),
    ]);
    term.dispatch({ kind: "forget", node: name });
  }

  /** An unknown framework is reported as missing only if the store has been read. */
  private withFramework(id: string): { readonly kernel: Kernel; readonly now: Instant } {
    const term = this.acted();
    if (!term.kernel.frameworks().has(id)) term.schedulers.refuseUnread();
    return { kernel: term.kernel, now: term.now() };
  }

  private commandsOf<Commands extends object>({ name }: CommandedFramework<Commands>): Commands {
    const found = this.acted().frameworks.get(name);
    // The framework's name determines the type of its commands.
    if (found) return found.commands as Commands;
    throw new ControlError("not-found", `this master runs no framework '${name}'`);
  }

  /**
   * The term, once all running tasks are known: all agents have returned after the change of
   * master, or their time is up.
   */
  private recovered(): Term {
    const term = this.acted();
    if (term.kernel.recovering) throw stillRecovering();
    return term;
  }

  private acted(): Term {
    if (this.current) return this.current;
    throw new ControlError(
      "deposed",
      "this agent is not the master: ask again, the master answers",
    );
  }
}
