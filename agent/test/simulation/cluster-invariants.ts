import { unexpectedError } from "../../src/frameworks/kit/unexpected";
import { createHash } from "node:crypto";
import type { MemberView } from "../../src/contract/index";
import type { LogFields } from "../../src/ports/log";
import { taskLabels } from "../../src/model/task/task-labels";
import { places } from "../../src/model/stored/places";
import type { MasterMessage } from "../../src/ports/master-link";
import type { Machine } from "./cluster-machine";
import type { ClusterWorld } from "./cluster-world";
import { nodeMemMiB } from "./cluster-options";
import { Violation } from "./invariants";
import { ServiceBounds } from "./service-bounds";

/**
 * The rules that are checked after every event. `cluster-convergence.ts` checks the state after all
 * faults end.
 */
type Rule =
  | "one master acts at any time"
  | "a term has one master"
  | "terms never fall"
  | "incarnations never fall"
  | "nobody obeys a lower term"
  | "no task is started twice"
  | "an exclusive service never runs twice"
  | "no node is booked beyond its size"
  | "a service has what it wants soon"
  | "a host's death ends no task elsewhere"
  | "no task is killed because its value cannot be read"
  | "no machine makes a mistake"
  | "nothing runs hot";

/** An agent obeys at once. A task that stops later may have other reasons. */
const obeysWithinMs = 5;
/** Log lines and engine steps in one second. More means a loop without a delay. */
const stormLines = 1500;
/** Reasons of a kill by a master that mistakes an unreadable value for a deleted or an old one. */
const forWantOfValue = {
  service: /is not wanted any more|^replaced by|^makes room/,
  node: /^node-gone/,
} as const;
/** Set `COVEY_LINES=5000` with `COVEY_SEED` to see the whole story of a failing seed. */
const linesKept = Number(process.env["COVEY_LINES"] ?? "60");

/**
 * The rules that hold after every event, whatever fails. `check` throws the first violation, as
 * agents would catch it. Keeps a hash of everything logged and done.
 */
export class ClusterInvariants {
  /** Everything that the engines did, as `time node entry`. */
  readonly steps: { readonly atMs: number; readonly node: string; readonly entry: string }[] = [];
  private readonly trace = createHash("sha256");
  private readonly lines: string[] = [];
  private readonly startedOn = new Map<string, string>();
  private readonly termSeen = new Map<string, number>();
  private readonly termOf = new Map<string, number>();
  private readonly membersAt = new Map<string, readonly MemberView[]>();
  private readonly masterOf = new Map<number, string>();
  private readonly ranNow = new Set<string>();
  /** `node step` for commands with an old term. If the node carries one out soon, it has obeyed. */
  private readonly forbidden = new Map<string, number>();
  private services: ServiceBounds | undefined;
  private spared: ReadonlySet<string> = new Set();
  private found: Violation | undefined;
  private second = { number: 0, lines: 0 };

  constructor(private readonly world: ClusterWorld) {}

  hash(): string {
    return this.trace.copy().digest("hex");
  }

  /** The last events, for people. */
  story(): string {
    return this.lines.join("\n");
  }

  watch(machine: Machine): void {
    machine.engine.afterChange = (entry) => this.stepped(machine, entry);
  }

  line(node: string, level: string, message: string, fields: LogFields): void {
    this.note(`${node} ${level} ${message} ${JSON.stringify(fields)}`);
    if (message === "the master hit an internal error and resigns" || message === unexpectedError)
      this.violated("no machine makes a mistake", `${node}: ${String(fields["error"])}`);
    if (message === "step") this.begun(node, `${String(fields["step"])} ${String(fields["task"])}`);
    if (message === "elected master") this.elected(node, Number(fields["term"]));
  }

  /** Also checks from now on how long a service lacks an instance or has an extra one. */
  watchServices(): void {
    this.services = new ServiceBounds(this.world);
  }

  /** No fault but the death of a host follows: these tasks of other hosts must not be killed. */
  spare(tasks: readonly string[]): void {
    this.spared = new Set(tasks);
  }

  note(what: string): void {
    const line = `${this.world.clock.nowMs().toFixed(1)} ${what}`;
    this.trace.update(`${line}\n`);
    this.lines.push(line);
    const number = Math.floor(this.world.clock.nowMs() / 1000);
    if (number !== this.second.number) this.second = { number, lines: 0 };
    if (++this.second.lines === stormLines) this.violated("nothing runs hot", what);
    if (this.lines.length > linesKept) this.lines.shift();
  }

  /** A new process knows no term. It still must not obey a lower term than the node has seen. */
  born(node: string): void {
    this.termOf.delete(node);
    this.membersAt.delete(node);
    this.ran(node);
    this.note(`${node} starts`);
  }

  delivered(node: string, message: MasterMessage): void {
    if (message.kind === "kill") this.checkReadable(node, message);
    if (message.kind === "kill" && this.spared.has(message.taskId))
      this.violated(
        "a host's death ends no task elsewhere",
        `${message.taskId} on ${node}: ${message.reason}`,
      );
    const seen = this.termSeen.get(node) ?? 0;
    this.termSeen.set(node, Math.max(seen, message.term));
    const step = stepOf(message);
    if (step === undefined) return;
    const untilMs = this.world.clock.nowMs() + obeysWithinMs;
    if (message.term < seen) this.forbidden.set(`${node} ${step}`, untilMs);
    else this.forbidden.delete(`${node} ${step}`);
  }

  /** An agent has done something. Only then can a master change or a number fall. */
  ran(name: string): void {
    this.ranNow.add(name);
  }

  /** Runs after each event and the promises that it settles. Throws the first violation. */
  check(): void {
    for (const name of this.ranNow) this.checkAgent(name);
    this.ranNow.clear();
    const lasting = this.services?.look();
    if (lasting !== undefined) this.violated("a service has what it wants soon", lasting);
    if (this.found) throw this.found;
  }

  private checkAgent(name: string): void {
    const control = this.world.control(name);
    if (!control) return;
    if (control.master) this.checkAlone(name);
    this.checkIncarnations(name, control.agent.members());
    this.checkTerm(name, this.world.term(name));
  }

  private checkAlone(name: string): void {
    for (const other of this.world.running())
      if (other !== name && this.world.acts(other))
        this.violated("one master acts at any time", `${name} and ${other} both act`);
  }

  private checkTerm(name: string, term: number): void {
    const before = this.termOf.get(name) ?? 0;
    if (term < before) this.violated("terms never fall", `${name}: from ${before} to ${term}`);
    this.termOf.set(name, term);
  }

  /** Checks members that the node has known without a break; forgotten ones may have restarted. */
  private checkIncarnations(name: string, members: readonly MemberView[]): void {
    const before = this.membersAt.get(name);
    if (before === members) return;
    this.membersAt.set(name, members);
    for (const { name: member, incarnation } of members) {
      const last = before?.find((one) => one.name === member)?.incarnation ?? 0;
      if (incarnation < last)
        this.violated(
          "incarnations never fall",
          `${name} of ${member}: from ${last} to ${incarnation}`,
        );
    }
  }

  private begun(node: string, step: string): void {
    if (this.world.clock.nowMs() < (this.forbidden.get(`${node} ${step}`) ?? 0))
      this.violated("nobody obeys a lower term", `${node}: ${step}`);
  }

  private elected(node: string, term: number): void {
    const before = this.masterOf.get(term);
    if (before !== undefined)
      this.violated("a term has one master", `term ${term}: ${before} and ${node}`);
    this.masterOf.set(term, node);
  }

  private checkReadable(
    node: string,
    { taskId, reason }: Extract<MasterMessage, { kind: "kill" }>,
  ): void {
    const { unread } = this.world.store.state;
    if (!unread) return;
    const found = this.world
      .machine(node)
      .engine.all()
      .find(({ spec }) => spec.id === taskId);
    const service = places.service(found?.spec.catalogName ?? "");
    const place = forWantOfValue.service.test(reason) ? service : places.node(node);
    if (!unread[place] || (place !== service && !forWantOfValue.node.test(reason))) return;
    this.violated(
      "no task is killed because its value cannot be read",
      `${taskId} on ${node}, '${reason}': ${place} ${unread[place].why}`,
    );
  }

  private stepped(machine: Machine, entry: string): void {
    const { name } = machine;
    this.steps.push({ atMs: this.world.clock.nowMs(), node: name, entry });
    this.note(`${name} engine ${entry}`);
    const [verb, task = ""] = entry.split(" ");
    if (verb === "start") {
      const before = this.startedOn.get(task);
      if (before !== undefined)
        this.violated("no task is started twice", `${task} on ${before}, again on ${name}`);
      this.startedOn.set(task, name);
      this.checkExclusive();
    }
    if (verb === "create" || verb === "start") this.checkBooking(machine);
  }

  private checkExclusive(): void {
    const running = [...this.world.machines.values()]
      .filter(({ up }) => up)
      .flatMap((machine) => machine.running().map(({ spec }) => ({ spec, on: machine.name })));
    const seen = new Map<string, string>();
    for (const { spec, on } of running) {
      const name = spec.labels[taskLabels.exclusive];
      if (name === undefined) continue;
      const other = seen.get(name);
      if (other !== undefined)
        this.violated("an exclusive service never runs twice", `${name} on ${other} and ${on}`);
      seen.set(name, on);
    }
  }

  private checkBooking(machine: Machine): void {
    // A container that was killed before its start uses no resources.
    const live = machine.running();
    const ports = live.flatMap(({ spec }) => spec.ports.map(({ hostPort }) => hostPort));
    const twice = ports.find((port, index) => ports.indexOf(port) !== index);
    const rule = "no node is booked beyond its size";
    if (twice !== undefined) this.violated(rule, `${machine.name}: port ${twice} twice`);
    // A backup or a restore must run beside its volume, so it may overdraw a full node.
    const booked = live.filter(({ spec }) => !(taskLabels.overdraws in spec.labels));
    const memMiB = booked.reduce((sum, { spec }) => sum + spec.memMiB, 0);
    if (memMiB > nodeMemMiB) this.violated(rule, `${machine.name}: ${memMiB} MiB of ${nodeMemMiB}`);
  }

  private violated(rule: Rule, what: string): void {
    this.found ??= new Violation(`at ${this.world.clock.nowMs()} ms, '${rule}': ${what}`);
  }
}

/** The first step with which an agent obeys a command. */
function stepOf(message: MasterMessage): string | undefined {
  if (message.kind === "launch") return `ensure-image ${message.spec.id}`;
  return message.kind === "kill" ? `stop ${message.taskId}` : undefined;
}
