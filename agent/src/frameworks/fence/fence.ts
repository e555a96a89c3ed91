/**
 * Has the server of a silent node powered off, and forgets the node when the cloud says that it is off.
 * Two writers must never exist, so no timer and no error of the cloud takes the place of that word.
 */
import type { RaisedProblem } from "../../contract/index";
import { errorMessage } from "../../model/error-message";
import type { FencedServer } from "../../model/fence";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import type { Cloud, OpenCloud } from "../../ports/cloud";
import type { Framework, FrameworkHost } from "../../ports/framework";
import type { MasterAccess } from "../../ports/master-access";
import { RetryLoop } from "../kit/retry-loop";
import type { FenceCommands } from "./commands";
import { fencedProblem, trialProblem, waitingProblem } from "./problems";
import { hasMajority, isInMaintenance, type Situation } from "./rules";
import { type Fence, StoredFence } from "./stored";
import { serverOf, Trial } from "./trial";

const lookEveryMs = 3000;
/** A cloud may accept the order and drop it. */
const orderAgainMs = 60_000;

interface Opened {
  /** Changes with the settings. */
  readonly key: string;
  readonly cloud: Cloud;
  readonly trial: Trial;
}

interface Silence {
  /** Monotonic. A new master counts anew. */
  readonly sinceMs: number;
  orderedMs?: number;
  /** Why the node is not forgotten yet, although its time is up. */
  waits?: string | undefined;
}

export class FenceFramework implements Framework<FenceCommands> {
  readonly commands: FenceCommands = {
    fence: () => {
      const unread = this.host.unread();
      if (unread) throw unread;
      const fence = this.stored.get();
      if (!fence) return {};
      const { secret: _secret, struck: _struck, ...settings } = fence;
      return { settings };
    },
    putFence: (settings, digest) =>
      this.stored.change(({ struck } = { ...settings, digest, struck: [] }) => ({
        ...settings,
        digest,
        struck: struck.filter((id) => settings.servers.some((one) => one.id === id)),
      })),
    deleteFence: () => this.stored.change(() => undefined),
    problems: () => this.problems(),
  };
  private readonly master: MasterAccess;
  private readonly stored: StoredFence;
  private readonly looks: RetryLoop;
  private readonly silences = new Map<string, Silence>();
  private opened: Opened | undefined;

  constructor(
    private readonly host: FrameworkHost,
    private readonly openCloud: OpenCloud,
  ) {
    if (!host.master) throw new Error("only the master forgets nodes");
    this.master = host.master;
    this.stored = new StoredFence(host);
    this.looks = new RetryLoop(host, {
      name: "fencing a silent node",
      pauseMs: lookEveryMs,
      attempt: () => this.look(),
      isLeft: () => this.stored.get() !== undefined,
    });
  }

  desired(): SchedulerCall[] {
    if (!this.stored.get()) this.silences.clear();
    this.looks.soon();
    return [];
  }

  /** For predictions: the time after which the fence would forget these nodes. undefined: it would not. */
  outlook(): (nodes: readonly string[], dead: ReadonlySet<string>) => number | undefined {
    const [fence, situation] = [this.stored.get(), this.situation()];
    const covered = new Set(
      (fence?.servers ?? [])
        .map(({ node }) => node)
        .filter((node) => !this.opened?.trial.failures.has(node))
        .filter((node) => !isInMaintenance(situation, node)),
    );
    return (nodes, dead) =>
      nodes.every((node) => covered.has(node)) && hasMajority(situation, (one) => !dead.has(one))
        ? fence?.afterMs
        : undefined;
  }

  private situation(): Situation {
    const { host, master } = this;
    return {
      desired: host.desired(),
      voters: master.offices().voters,
      wallMs: host.clock.wallMs(),
    };
  }

  private open(fence: Fence): Opened {
    const key = JSON.stringify({ ...fence, struck: undefined });
    if (this.opened?.key === key) return this.opened;
    const cloud = this.openCloud(fence);
    return (this.opened = { key, cloud, trial: new Trial(this.host, cloud) });
  }

  private async look(): Promise<void> {
    const { host, master } = this;
    const fence = this.stored.get();
    if (!fence || host.unread()) return;
    const { cloud, trial } = this.open(fence);
    const admitted = fence.servers.filter(({ node }) => node in host.desired().nodes);
    void trial.repeatIfDue(admitted);
    const overdue = this.overdueOf(admitted, fence.afterMs);
    // A server that was struck comes first, so that no second one goes off before it is forgotten.
    const next = overdue.find(({ id }) => fence.struck.includes(id)) ?? overdue[0];
    for (const one of overdue.filter((other) => other !== next))
      this.note(
        one,
        `it waits for node '${next?.node ?? ""}', because the fence takes one at a time`,
      );
    if (next) this.note(next, await this.strike(next, cloud).catch(errorMessage));
    const back = admitted.filter(
      ({ node, id }) => fence.struck.includes(id) && master.isAttached(node),
    );
    for (const { id } of back) await this.mark(id, false);
  }

  private overdueOf(servers: readonly FencedServer[], afterMs: number): FencedServer[] {
    const [nowMs, situation] = [this.host.clock.nowMs(), this.situation()];
    const silent = servers.filter(({ node }) => this.isSilent(situation, node));
    for (const node of this.silences.keys())
      if (!silent.some((one) => one.node === node)) this.silences.delete(node);
    return silent.filter(({ node }) => {
      const silence = this.silences.get(node) ?? { sinceMs: nowMs };
      this.silences.set(node, silence);
      return nowMs - silence.sinceMs >= afterMs;
    });
  }

  /** No time counts in a maintenance or without a majority, because nodes return one by one afterwards. */
  private isSilent(situation: Situation, node: string): boolean {
    const isHealthy = (one: string): boolean => this.master.isAttached(one);
    return (
      !isHealthy(node) && !isInMaintenance(situation, node) && hasMajority(situation, isHealthy)
    );
  }

  /** One step. Resolves to why the node is not forgotten yet. */
  private async strike(server: FencedServer, cloud: Cloud): Promise<string | undefined> {
    const { host, master } = this;
    const { node, id } = server;
    const silence = this.silences.get(node);
    const { state, isOff } = await serverOf(host, cloud, server);
    const isDue = host.clock.nowMs() - (silence?.orderedMs ?? -Infinity) >= orderAgainMs;
    if (!isOff && !isDue) return `server ${id} was ordered off, but is still ${state}`;
    // The write proves that this is still the master, and that it could forget the node afterwards.
    await this.mark(id, true);
    const isListed = this.stored.get()?.servers.some((one) => one.node === node && one.id === id);
    if (!silence || !isListed || !this.isSilent(this.situation(), node)) return undefined;
    if (isOff) {
      await master.forget(node);
      host.note?.({ kind: "node", name: node, text: `forgot node '${node}': its server is off` });
      return undefined;
    }
    await cloud.powerOff(id);
    silence.orderedMs = host.clock.nowMs();
    host.note?.({ kind: "node", name: node, text: `ordered the server of node '${node}' off` });
    return undefined;
  }

  private mark(id: string, isStruck: boolean): Promise<void> {
    return this.stored.change((fence) => {
      const others = fence?.struck.filter((one) => one !== id) ?? [];
      return fence && { ...fence, struck: isStruck ? [...others, id] : others };
    });
  }

  private note({ node }: FencedServer, waits: string | undefined): void {
    const silence = this.silences.get(node);
    if (silence) silence.waits = waits;
  }

  private problems(): RaisedProblem[] {
    const fence = this.stored.get();
    if (!fence) return [];
    const { nodes } = this.host.desired();
    const ofNodes = fence.servers.flatMap((server) => {
      const { waits } = this.silences.get(server.node) ?? {};
      if (server.node in nodes) return waits === undefined ? [] : waitingProblem(server, waits);
      return fence.struck.includes(server.id) ? fencedProblem(server) : [];
    });
    const failures = [...(this.opened?.trial.failures ?? [])].filter(([node]) => node in nodes);
    return [...ofNodes, ...trialProblem(failures)];
  }
}
