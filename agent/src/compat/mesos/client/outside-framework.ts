import type { DryRunView, FrameworkWhyView, ServiceView, Supply } from "../../../contract/index";
import type { DesiredState } from "../../../model/desired-state";
import { emptyDesiredState } from "../../../model/desired-state";
import type { Offer } from "../../../model/sharing/offer";
import type { Refusal, SchedulerCall, SchedulerEvent } from "../../../model/sharing/scheduler";
import type { ServiceSpec } from "../../../model/service";
import { isTerminal } from "../../../model/task/task";
import type { Clock, Timer } from "../../../ports/clock";
import { ControlError } from "../../../ports/control";
import type { Framework, FrameworkHost, Instant } from "../../../ports/framework";
import { type Log, withoutRepeatedErrors } from "../../../ports/log";
import type { Random } from "../../../ports/random";
import type { MesosCall, MesosEvent, MesosInverseOffer, MesosTaskStatus } from "../messages";
import { toMesosCall } from "./call-writer";
import { toInverseOffer, toOffer, toStatus } from "./event-reader";
import { specOf } from "./own-labels";
import { Reconciliation } from "./reconciliation";

export interface OutsideWorld {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Sends a call to the master, in order; dropped while there is no master. */
  send(call: MesosCall): void;
  /**
   * The questions that any framework may ask about itself: `GET /v1/frameworks/ID/why` and
   * `supply`.
   */
  why(): Promise<FrameworkWhyView>;
  supply(): Promise<Supply>;
}

/** The commands of the services framework that make sense outside of the master. */
interface OutsideCommands {
  services(): ServiceView[];
  dryRun(spec: ServiceSpec): DryRunView;
}

/**
 * The kernel answers a built-in framework that wants offers at once, even if there are none.
 * Outside, no offer within this time means none.
 */
const offersWithinMs = 2000;

/**
 * Runs a framework that was written for the master's own process outside that process, by
 * translating its function calls to and from Mesos' messages. The framework gets no offers before
 * it knows what is running.
 */
export class OutsideFramework {
  private readonly framework: Framework<OutsideCommands>;
  private readonly offers = new Map<string, Offer>();
  /** The last known nodes of tasks that have not ended. */
  private readonly places = new Map<string, string>();
  /** Nodes that were offered since the last subscription. */
  private readonly seen = new Set<string>();
  private readonly inverse = new Set<string>();
  /**
   * Inverse offers of earlier streams. By the end of reconciliation the master has made new ones
   * where they still apply.
   */
  private readonly lapsed: string[] = [];
  private readonly reconciliation: Reconciliation;
  private readonly reader = {
    offer: (id: string): Offer | undefined => this.offers.get(id),
    nodeOf: (taskId: string): string => this.places.get(taskId) ?? "",
  };
  private wantsOffers = true;
  private desiredState = emptyDesiredState;
  /** The master's last answer, which is refreshed before each question that needs it. */
  private refusals: readonly Refusal[] = [];
  private supply: Supply = { nodes: [], refusals: [], underLimits: {}, besideGuarantees: {} };
  private due: Timer | undefined;
  private pass: Timer | undefined;

  constructor(
    private readonly world: OutsideWorld,
    private readonly builtIn: {
      readonly name: string;
      begin(host: FrameworkHost): Framework<OutsideCommands>;
    },
  ) {
    this.reconciliation = new Reconciliation(world, this.places, () => {
      for (const offerId of this.lapsed.splice(0)) this.mayStay(offerId);
      if (this.wantsOffers) this.revive();
    });
    this.framework = builtIn.begin(this.host());
  }

  /** Sets the wanted services. */
  want(services: DesiredState["services"]): void {
    this.desiredState = { ...emptyDesiredState, services };
    this.obey(this.framework.desired(this.desiredState, true, this.now()));
  }

  /**
   * The state of the services. Throws like `OutsideWorld.why`, which is asked where a service has
   * no place.
   */
  async views(): Promise<ServiceView[]> {
    const services = this.framework.commands;
    if (services.services().some(({ phase }) => phase === "unplaceable")) {
      const { roles } = await this.world.why();
      this.refusals = this.withOffered(roles[0]?.refusals ?? []);
    }
    return services.services();
  }

  /**
   * Where each service would run, if it were the only new one. Throws like `OutsideWorld.supply`.
   */
  async dryRun(specs: readonly ServiceSpec[]): Promise<DryRunView[]> {
    this.supply = await this.world.supply();
    if (!this.reconciliation.done)
      throw new ControlError(
        "recovering",
        "the running tasks are not known yet: try again in a few seconds",
      );
    return specs.map((spec) => this.framework.commands.dryRun(spec));
  }

  /** The stream has broken. The next master knows nothing of the offers. */
  lost(): void {
    this.offers.clear();
    this.seen.clear();
    this.lapsed.push(...this.inverse);
    this.inverse.clear();
    this.pass?.cancel();
    this.reconciliation.stop();
  }

  event(event: MesosEvent): void {
    switch (event.type) {
      case "SUBSCRIBED":
        this.reconciliation.start();
        return;
      case "OFFERS":
        this.offered((event.offers.offers ?? []).map(toOffer));
        return;
      case "RESCIND":
        this.offers.delete(event.rescind.offer_id.value);
        return;
      case "UPDATE":
        this.updated(event.update.status);
        return;
      case "FAILURE":
        this.seen.delete(event.failure.agent_id?.value ?? "");
        return;
      case "INVERSE_OFFERS":
        this.askedToLeave(event.inverse_offers.inverse_offers ?? []);
        return;
      case "RESCIND_INVERSE_OFFER":
        this.mayStay(event.rescind_inverse_offer.inverse_offer_id.value);
        return;
      default:
        return;
    }
  }

  private offered(offers: readonly Offer[]): void {
    this.pass?.cancel();
    for (const offer of offers) {
      this.offers.set(offer.id, offer);
      this.seen.add(offer.node);
    }
    this.tell({ kind: "offers", offers });
  }

  private askedToLeave(said: readonly MesosInverseOffer[]): void {
    const offers = said.map(toInverseOffer);
    for (const { id } of offers) this.inverse.add(id);
    this.tell({ kind: "inverse-offers", offers });
  }

  private mayStay(offerId: string): void {
    this.inverse.delete(offerId);
    this.tell({ kind: "rescind-inverse", offerId });
  }

  private updated(said: MesosTaskStatus): void {
    const { status, labels } = toStatus(said);
    const { taskId, node, state } = status;
    if (!this.reconciliation.isNobody(taskId)) {
      this.places.set(taskId, node);
      const spec = specOf({ id: taskId, framework: this.builtIn.name }, labels);
      this.tell({ kind: "update", status, spec });
      if (isTerminal(state)) this.places.delete(taskId);
    }
    this.reconciliation.answered(taskId);
  }

  private tell(event: SchedulerEvent): void {
    this.obey(this.framework.event?.(event, this.now()) ?? []);
  }

  private obey(calls: readonly SchedulerCall[]): void {
    for (const call of calls) this.perform(call);
    this.wind();
  }

  private perform(call: SchedulerCall): void {
    if (call.kind === "amend") return;
    if (call.kind === "revive" || call.kind === "suppress") {
      this.wantsOffers = call.kind === "revive";
      if (!this.reconciliation.done) return;
      if (this.wantsOffers) {
        this.revive();
        return;
      }
      this.pass?.cancel();
    }
    this.world.send(toMesosCall(call, this.reader));
    if (call.kind === "accept") this.launched(call);
    if (call.kind === "accept" || call.kind === "decline")
      for (const id of call.offerIds) this.offers.delete(id);
  }

  /** The tasks are reconciled from now on, whether the launch arrives or not. */
  private launched({ offerIds, operations }: Extract<SchedulerCall, { kind: "accept" }>): void {
    const node = this.offers.get(offerIds[0] ?? "")?.node ?? "";
    for (const operation of operations)
      if (operation.kind === "launch")
        for (const { id } of operation.tasks) this.places.set(id, node);
  }

  private revive(): void {
    this.world.send(toMesosCall({ kind: "revive" }, this.reader));
    this.pass?.cancel();
    this.pass = this.world.clock.after(offersWithinMs, () => this.offered([]));
  }

  private wind(): void {
    this.due?.cancel();
    const atMs = this.framework.deadlineMs?.();
    if (atMs === undefined) return;
    const delayMs = Math.max(0, atMs - this.world.clock.nowMs());
    this.due = this.world.clock.after(delayMs, () =>
      this.obey(this.framework.tick?.(this.now()) ?? []),
    );
  }

  private now(): Instant {
    return { nowMs: this.world.clock.nowMs(), wallMs: this.world.clock.wallMs() };
  }

  private host(): FrameworkHost {
    return {
      clock: this.world.clock,
      random: this.world.random,
      log: withoutRepeatedErrors(this.world.log, this.world.clock),
      refusals: () => this.refusals,
      supply: () => this.supply,
      recovering: () => !this.reconciliation.done,
      desired: () => this.desiredState,
      unread: () => undefined,
      settled: () => Promise.resolve(),
      commit: () => Promise.reject(writtenInFile()),
      ...withoutMaster,
    };
  }

  /**
   * The master gives no refusal for a node that it is offering now; the framework knows why it
   * declined that node last.
   */
  private withOffered(refusals: readonly Refusal[]): Refusal[] {
    const refused = new Set(refusals.map(({ node }) => node));
    const offered = [...this.seen].filter((node) => !refused.has(node));
    const why = { rule: "offered", message: "it is being offered" };
    return [...refusals, ...offered.map((node) => ({ node, ...why }))];
  }
}

/** Ports that only the master's own process has. Services outside of it do without them. */
const withoutMaster: Pick<
  FrameworkHost,
  "records" | "run" | "after" | "notify" | "readUrl" | "addressOf"
> = {
  records: {
    read: () => Promise.reject(onlyInMaster()),
    write: () => Promise.reject(onlyInMaster()),
  },
  run: () => undefined,
  after: () => ({ cancel: () => undefined }),
  notify: () => Promise.reject(onlyInMaster()),
  readUrl: () => Promise.reject(onlyInMaster()),
  addressOf: () => undefined,
};

function onlyInMaster(): ControlError {
  return new ControlError("invalid", "this works only in the master, not in an outside scheduler");
}

function writtenInFile(): ControlError {
  return new ControlError(
    "invalid",
    "the wanted services are defined by the file that the scheduler was started with",
  );
}
