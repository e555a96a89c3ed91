/** Answers what the death of a node would cost, and watches the promise to survive any one. */
import type { RaisedProblem } from "../../contract/index";
import { breachSentence, thingTitle } from "../../contract/text/effect-words";
import type { Breach, PromiseView } from "../../contract/what-if";
import { readStored } from "../../model/definition/read";
import { everyRole } from "../../model/principal";
import type { SchedulerCall } from "../../model/sharing/scheduler";
import { leastServers, survivalFields } from "../../model/survival";
import { sleep } from "../../ports/clock";
import { ControlError, stillRecovering } from "../../ports/control";
import type { Framework, FrameworkHost } from "../../ports/framework";
import type { MasterAccess } from "../../ports/master-access";
import { inSlices } from "../../ports/slices";
import { StoredCollection } from "../kit/stored-items";
import { tolerate } from "../kit/unexpected";
import { type WhatIfCommands, whatIfFramework } from "./commands";
import { predict } from "./predict";
import { judgePromise } from "./promise";
import type { PlannedChanges } from "./settle";
import type { Snapshot } from "./snapshot";
import { type Sources, takeSnapshot } from "./take-snapshot";

/** A look follows a change after this time. Two looks in a row must find a breach. */
const lookAfterMs = 30_000;
/** A node's free resources are unknown while its reservations are being stored. */
const reserving = { pauseMs: 100, tries: 20 };
/** The work grows with nodes times tasks, and the snapshot is taken in one turn. */
const most = { nodes: 250, tasks: 25_000 };
const tooLarge = `the cluster has more than ${most.nodes} nodes or ${most.tasks} tasks, which is too large for a prediction`;
/** Looks take at most this part of the master's time. */
const lookShare = 0.01;
/** A look that took longer has waited for something else. */
const longestLookMs = 5000;
const settingName = "survival";

export class WhatIfFramework implements Framework<WhatIfCommands> {
  readonly commands: WhatIfCommands = {
    whatIf: async (nodes) => {
      if (this.isTooLarge()) throw new ControlError("conflict", tooLarge);
      const snapshot = await this.snapshot();
      const unknown = nodes?.find((node) => !snapshot.nodes.includes(node));
      if (unknown === undefined)
        return inSlices(this.host.clock, predict(snapshot, nodes && [...new Set(nodes)]));
      throw new ControlError(
        "not-found",
        `there is no node '${unknown}': 'covey nodes' lists them`,
      );
    },
    judgeSurvival: (changes) => this.judge(changes),
    survival: () => {
      const unread = this.host.unread();
      if (unread) throw unread;
      return { servers: this.servers };
    },
    putSurvival: async (servers) => {
      await this.host.settled();
      const { settings } = this;
      await this.host.commit([
        servers === undefined
          ? settings.remove(settingName)
          : settings.put(settingName, { servers }),
      ]);
    },
    problems: () => (this.standing.length > 0 && this.promises ? [problemOf(this.standing)] : []),
  };
  private readonly master: MasterAccess;
  private readonly settings = new StoredCollection(whatIfFramework.name, (value) =>
    readStored(survivalFields, value),
  );
  private standing: readonly Breach[] = [];
  /** The last look has found a breach. */
  private isSuspected = false;
  private isDue = false;
  private lastLookTookMs = 0;

  constructor(
    private readonly host: FrameworkHost,
    private readonly sources: Sources,
  ) {
    if (!host.master) throw new Error("only the master knows all nodes");
    this.master = host.master;
  }

  desired(): SchedulerCall[] {
    this.lookLater();
    return [];
  }

  node(): SchedulerCall[] {
    return this.desired();
  }

  task(): void {
    this.lookLater();
  }

  private get servers(): number | undefined {
    return this.settings.in(this.host.desired()).items.get(settingName)?.servers;
  }

  private get promises(): boolean {
    return this.servers !== 0 && Object.keys(this.host.desired().nodes).length >= leastServers;
  }

  private async judge(changes?: PlannedChanges): Promise<PromiseView> {
    if (this.isTooLarge()) return { unjudged: tooLarge, breaches: [] };
    return inSlices(this.host.clock, judgePromise(await this.snapshot(), changes));
  }

  private isTooLarge(): boolean {
    const nodes = Object.keys(this.host.desired().nodes);
    let tasks = 0;
    const passes = (node: string) => (tasks += this.master.tasksOn(node).length) > most.tasks;
    return nodes.length > most.nodes || nodes.some(passes);
  }

  private async snapshot(): Promise<Snapshot> {
    const { host } = this;
    for (let left = reserving.tries; ; left--) {
      const unready = host.unread() ?? (host.recovering() && stillRecovering());
      if (unready) throw unready;
      const snapshot = takeSnapshot(host, this.master, this.sources);
      if (left === 0 || snapshot.supply.refusals.every(({ rule }) => rule !== "reserving"))
        return snapshot;
      await sleep(host.clock, reserving.pauseMs);
    }
  }

  private lookLater(): void {
    if (this.isDue) return;
    this.isDue = true;
    this.host.after(Math.max(lookAfterMs, this.lastLookTookMs / lookShare), () => {
      this.isDue = false;
      this.look().catch((error: unknown) => {
        tolerate(this.host, "judging whether the cluster survives a server")(error);
        if (error instanceof ControlError && error.fault !== "deposed") this.lookLater();
      });
    });
  }

  private async look(): Promise<void> {
    const beganMs = this.host.clock.nowMs();
    const { unjudged, breaches } = this.promises ? await this.judge() : noPromise;
    this.lastLookTookMs = Math.min(this.host.clock.nowMs() - beganMs, longestLookMs);
    // The last verdict stands while a server is missing, so that a reboot raises and ends nothing.
    if (unjudged !== undefined) return;
    if (this.isSuspected || breaches.length === 0) this.standing = breaches;
    this.isSuspected = breaches.length > 0;
    // Standby copies and DNS change without an event for this framework.
    if (this.isSuspected) this.lookLater();
  }
}

const noPromise: PromiseView = { breaches: [] };

function problemOf(breaches: readonly Breach[]): RaisedProblem {
  const [first] = breaches as [Breach];
  const more = breaches.length > 1 ? ` and ${breaches.length - 1} more` : "";
  return {
    kind: "cluster",
    name: "survival",
    cause: "would-not-survive",
    severity: "warning",
    brief: `${thingTitle(first)}${more} would not survive the death of one server`,
    message: `${breachSentence(first)}${more && `. 'covey what-if' lists ${breaches.length - 1} more`}`,
    role: everyRole,
  };
}
