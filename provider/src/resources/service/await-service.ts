import { leastOf } from "@covey/agent/contract";
import { isDeepStrictEqual } from "node:util";
import { lastWords, missingLinks } from "@covey/agent/contract";
import type { LastWords, RolledBack, ServiceView, WhyView } from "@covey/agent/contract";
import type { CoveyClient } from "../../client";
import { PluginError } from "../../plugin";
import { describeDuration, pause } from "../waiting";
import { sentence } from "../problems";
import type { Deadline } from "../waiting";
import { persist } from "../cluster-client";
import { leftBehind } from "./left-behind";
import { Patience } from "./patience";
import { heldError, isWhollyAbsent, lostJobError, missingInstances } from "./shortage";
import { wayBack } from "./way-back";

const pollMs = 250;
/** Most changes are complete within the first polls, and the user waits for them. */
const firstPolls = { count: 40, everyMs: 75 } as const;
const progressMs = 2000;
/** After this many ended instances of the current version, the service counts as failed. */
const failuresMax = 3;
/**
 * How long a service may be unplaceable: instances of an older version may still be ending, and
 * nodes may still be joining.
 */
const unplaceableMs = 15_000;
/** A node that only reboots, or has lost its network for a moment, may return within this time. */
const lostJobMs = 60_000;
/** Other instances may be ending, so retired services are stopped only after this time. */
const makeRoomMs = 6000;
/**
 * Without a check an instance is healthy as soon as it runs, even if it ends a moment later because
 * its program finds no configuration. So it must run for this long.
 */
const steadyMs = 1000;
/** The longest wait for an authority. The cluster keeps trying after that. */
const certificateMs = 60_000;
/** The longest wait for an instance of the last good version, after a rollback. */
const returnsWithinMs = 15_000;
const refusalsShown = 20;
/** The longest wait for the log that an error quotes. */
const logWithinMs = 5000;

interface Helps {
  readonly tell?: (waitsFor: string) => void;
  /** Resolves to whether it has freed room for the service. */
  readonly makeRoom?: () => Promise<boolean>;
}

/**
 * Waits until all instances of this version run and are healthy, or until a person must act
 * (`leftToDo`). Throws PluginError with the reason if they cannot run.
 */
export async function awaitService(
  client: CoveyClient,
  put: ServiceView,
  first: Deadline,
  { tell, makeRoom }: Helps = {},
): Promise<ServiceView> {
  const since = new StageClock(makeRoom);
  const progress = new Progress(client, put.spec.name, tell);
  const patience = new Patience(client, put, first);
  let view = put;
  for (let polls = 0; ; polls++) {
    const stage = stageOf(view);
    const forMs = await since.at(stage);
    if (stage === "running" ? isSteady(view, forMs, put) : isLeftToOthers(view, stage, forMs))
      return view;
    await throwIfHopeless(client, view, stage, forMs);
    await patience.note(view);
    const { deadline } = patience;
    await pause(pauseAfter(polls), deadline);
    deadline.throwIfInterrupted();
    if (deadline.passed) {
      if (stage === "certificate") return view;
      throw await tooLate(client, view, deadline, progress.last);
    }
    await progress.look(stage);
    view = await current(client, view, patience);
  }
}

/** A warning for a service that is deployed as far as an apply can take it. */
export function leftToDo(view: ServiceView): [summary: string, detail: string] | undefined {
  const { canary } = view;
  const { name } = view.spec;
  if (canary)
    return [
      `Service '${name}' waits for you to promote its canary`,
      `The new version runs in ${canary.ready} of its instances, beside the old one. 'covey promote ${name}' lets the others follow, and 'covey rollback ${name}' rolls it back.`,
    ];
  const unpublished = unpublishedOf(view);
  if (view.dns?.problem !== undefined && !(unpublished && unpublished.problem))
    return [
      `'${name}' does not keep all its DNS records`,
      `The reason: ${view.dns.problem}.\n\nThe cluster keeps trying: 'covey status' shows the problem until it is mended.`,
    ];
  if (!unpublished) return missingInstances(view);
  return [
    `'${name}' waits for ${unpublished.what}`,
    `The reason: ${unpublished.problem ?? unpublished.otherwise}.\n\nThe cluster keeps trying, without another apply: 'covey why ${name}' shows how far it is.`,
  ];
}

/** Why clients cannot reach the service by its domains. Without a `problem`, waiting may help. */
function unpublishedOf({ certificate, routes }: ServiceView) {
  const ofRoutes = routes?.isServed === false && {
    what: "a load balancer",
    problem: routes.lag === undefined ? routes.problem : undefined,
    otherwise: routes.lag ?? "not every instance of the load balancers serves its domains yet",
  };
  if (!certificate || (certificate.delivered && certificate.problem === undefined)) return ofRoutes;
  const { problem } = certificate;
  return { what: "its certificate", problem, otherwise: "the authority has not answered yet" };
}

type Stage =
  | ServiceView["phase"]
  | "job-missing"
  | "job-failed"
  | "job-lost"
  | "promotion"
  | "certificate"
  | "held";

/** Instances that have no place in any version do not count. */
const stageOfShortage = { updating: "deploying", updated: "running", held: "held" } as const;

/** The phase, or what the service waits for besides its instances. */
function stageOf(view: ServiceView): Stage {
  const { step, canary } = view;
  const phase = phaseOf(view);
  if (step?.state === "failed") return step.run === undefined ? "job-missing" : "job-failed";
  if (step?.lostOn) return "job-lost";
  if (canary?.state === "waits") return "promotion";
  const unpublished = unpublishedOf(view);
  const isComing = unpublished && unpublished.problem === undefined;
  return phase === "running" && isComing ? "certificate" : phase;
}

function phaseOf({ phase, shortage }: ServiceView): Stage {
  return phase === "unplaceable" && shortage ? stageOfShortage[shortage.state] : phase;
}

/** Whether the rest is up to a person, an authority or a lost node, which a warning then says. */
function isLeftToOthers(view: ServiceView, stage: Stage, forMs: number): boolean {
  if (stage === "held") return forMs >= unplaceableMs && isWhollyAbsent(view);
  return stage === "promotion" || (stage === "certificate" && forMs >= certificateMs);
}

async function throwIfHopeless(
  client: CoveyClient,
  view: ServiceView,
  stage: Stage,
  forMs: number,
): Promise<void> {
  if (stage === "held" && forMs >= unplaceableMs) throw heldError(view);
  if (stage === "job-lost" && forMs >= lostJobMs) throw lostJobError(view);
  const hopeless = whyHopeless(view, stage, forMs);
  if (hopeless !== undefined) throw await failed(client, view, hopeless);
}

/**
 * Why further waiting is useless. undefined: the service may still start, or its last good version
 * comes back.
 */
function whyHopeless(view: ServiceView, stage: Stage, forMs: number): string | undefined {
  if (view.fallback !== undefined) return undefined;
  if (stage === "job-failed" || (stage === "job-missing" && forMs >= unplaceableMs))
    return "its new version has not started";
  if (stage === "failing" && view.failures >= failuresMax)
    return "its instances end again and again";
  return stage === "unplaceable" && forMs >= unplaceableMs
    ? "no node takes its next instance"
    : undefined;
}

/** How long a service has been in its stage without a break. Room that is made for it is one. */
class StageClock {
  #stage: Stage | undefined;
  #sinceMs = 0;
  #triedMs = 0;

  constructor(private readonly makeRoom: Helps["makeRoom"]) {}

  async at(stage: Stage): Promise<number> {
    const nowMs = performance.now();
    if (stage !== this.#stage) this.#sinceMs = this.#triedMs = nowMs;
    this.#stage = stage;
    if (stage === "unplaceable" && nowMs - this.#triedMs >= makeRoomMs) {
      this.#triedMs = nowMs;
      if (await this.makeRoom?.()) this.#sinceMs = nowMs;
    }
    return nowMs - this.#sinceMs;
  }
}

/** Asks now and then what a service waits for, and tells each new answer. */
class Progress {
  last: string | undefined;
  #nextMs = performance.now() + progressMs;

  constructor(
    private readonly client: CoveyClient,
    private readonly name: string,
    private readonly tell?: (waitsFor: string) => void,
  ) {}

  async look(stage: Stage): Promise<void> {
    if (stage === "running" || performance.now() < this.#nextMs) return;
    this.#nextMs = performance.now() + progressMs;
    const summary =
      stage === "certificate" ? "its certificate or its route is on the way" : await this.#why();
    if (summary === undefined || summary === this.last) return;
    this.last = summary;
    this.tell?.(summary);
  }

  async #why(): Promise<string | undefined> {
    const call = { signal: AbortSignal.timeout(progressMs) };
    const why = await this.client.why(this.name, call).catch(() => undefined);
    return why?.summary;
  }
}

function pauseAfter(polls: number): number {
  return polls < firstPolls.count ? firstPolls.everyMs : pollMs;
}

function isSteady(view: ServiceView, runningForMs: number, put: ServiceView): boolean {
  const { spec, failures } = view;
  if (view === put && failures === 0) return true;
  const isChecked = spec.health !== undefined || spec.readiness !== undefined;
  return isChecked || leastOf(spec) === 0 || runningForMs >= steadyMs;
}

async function current(
  client: CoveyClient,
  put: ServiceView,
  { deadline, call }: Patience,
): Promise<ServiceView> {
  const { name } = put.spec;
  const view = await persist(deadline, () => client.findService(name, call));
  if (!view)
    throw new PluginError(
      `Service '${name}' was deleted meanwhile`,
      "Someone deleted it while this apply waited for its instances. Apply again to make it anew.",
    );
  if (view.version === put.version) return view;
  if (view.rolledBack?.from === put.version)
    throw await rolledBack(client, put, await returned(client, view, deadline), view.rolledBack);
  // The cluster has given it a certificate, or somebody has restarted it.
  if (isDeepStrictEqual(view.spec, put.spec)) return view;
  throw new PluginError(
    `Service '${name}' was changed meanwhile`,
    `While this apply waited for version ${put.version}, someone put version ${view.version} in its place. Plan again to see the difference.`,
  );
}

/** Whether the service should have a healthy instance, and has none. */
function isDown({ spec, nodes, healthy }: ServiceView): boolean {
  return healthy === 0 && (nodes ?? leastOf(spec)) > 0;
}

/** An instance with a volume has stopped for the update, so it needs a moment after the rollback. */
async function returned(
  client: CoveyClient,
  first: ServiceView,
  deadline: Deadline,
): Promise<ServiceView> {
  const untilMs = performance.now() + returnsWithinMs;
  let view = first;
  while (isDown(view) && view.phase === "deploying" && performance.now() < untilMs) {
    await pause(pollMs, deadline);
    if (deadline.passed) break;
    deadline.throwIfInterrupted();
    const call = { signal: AbortSignal.timeout(progressMs) };
    view = (await client.findService(view.spec.name, call).catch(() => undefined)) ?? view;
  }
  return view;
}

async function rolledBack(
  client: CoveyClient,
  put: ServiceView,
  good: ServiceView,
  back: RolledBack,
): Promise<PluginError> {
  const { spec } = put;
  const { name } = spec;
  const why = good.problem === undefined ? "" : ` ${sentence(good.problem)}`;
  const [summary, state] = isDown(good)
    ? [
        `Service '${name}' does not run`,
        `The cluster has rolled back to the last good version, but no instance is healthy.${why} 'covey why ${name}' shows how far it is.`,
      ]
    : [
        `Service '${name}' runs in its previous version`,
        "The cluster has rolled back to the last good version.",
      ];
  return new PluginError(
    summary,
    `The new version does not work: ${back.why}.${await details(client, spec, back)}${await isolation(client, spec)}\n\n${state}${await leftBehind(client, spec, good.spec)} Correct the cause and deploy again.${await wayBack(client, put)}`,
  );
}

async function tooLate(
  client: CoveyClient,
  view: ServiceView,
  deadline: Deadline,
  lastSeen: string | undefined,
): Promise<PluginError> {
  const { nodes, updated, spec, step } = view;
  const healthy =
    nodes === undefined
      ? `${updated} of ${leastOf(spec)} instances are healthy`
      : `${updated} of ${nodes} nodes have a healthy instance`;
  const stand = step ? `job '${step.job}' has not ended` : healthy;
  const seen = view.problem === undefined && lastSeen ? `. Last seen: ${lastSeen}` : "";
  const next = `The update goes on in the cluster, and 'covey why ${step?.job ?? spec.name}' shows how far it is. Deploy again to wait for its result. To wait longer, raise the service's 'timeouts', as in resource.putTimeouts({ create: "30m", update: "30m" }).${ownLimit(view)}`;
  const reason = `${stand} after ${describeDuration(deadline.ms)} without progress${seen}`;
  return failed(client, view, reason, next);
}

/** The limit that the cluster has besides the deploy's. */
function ownLimit({ step, fallback }: ServiceView): string {
  if (step) return " The wait grows by the job's 'timeout' once the job runs.";
  return fallback === undefined
    ? ""
    : " The cluster rolls back an update that makes no progress: give a slow start more time with 'grace' or 'graceMs' of the health check.";
}

async function failed(
  client: CoveyClient,
  view: ServiceView,
  reason: string,
  next = `The service stays as it was put. Correct the cause and deploy again, or look with 'covey why ${view.spec.name}'.`,
): Promise<PluginError> {
  const problem = view.problem === undefined ? "" : ` ${sentence(view.problem)}`;
  const oldServes = (view.fallback ?? view.step) !== undefined && !isDown(view);
  return new PluginError(
    `Service '${view.spec.name}' ${oldServes ? "was not updated" : "does not run"}`,
    `${sentence(reason)}${problem}${await details(client, view.spec)}${await isolation(client, view.spec)}\n\n${next}${await wayBack(client, view)}`,
  );
}

function indented({ said, hint }: LastWords): string {
  const lines = said.replaceAll(/^/gm, "  ");
  return hint === undefined ? lines : `${lines}\n\n${hint}`;
}

async function isolation(
  client: CoveyClient,
  { name, beforeUpdate, network }: ServiceView["spec"],
): Promise<string> {
  if (network !== "cluster") return "";
  const call = { signal: AbortSignal.timeout(logWithinMs) };
  return missingLinks([name, beforeUpdate], client, call);
}

/** The reasons by node and the recent failures. Empty if the cluster does not answer. */
async function details(
  client: CoveyClient,
  { name, beforeUpdate }: ServiceView["spec"],
  back?: RolledBack,
): Promise<string> {
  try {
    const ofJob = beforeUpdate === undefined ? [] : await failuresOf(client, beforeUpdate);
    const { refusals, failures } =
      ofJob.length > 0 ? { refusals: [], failures: ofJob } : (back ?? (await client.why(name)));
    const last = await lastWords(failures, client, { signal: AbortSignal.timeout(logWithinMs) });
    const lines = [
      ...refusals.map(({ node, message }) => `  node ${node}: ${message}`),
      ...failures.map(({ node, message }) => `  ended on ${node}: ${message}`),
    ];
    const distinct = [...new Set(lines)];
    const rest = distinct.length - refusalsShown;
    const shown = distinct.slice(0, refusalsShown);
    if (rest > 0) shown.push(`  and ${rest} more`);
    const found = shown.length === 0 ? "" : `\n\n${shown.join("\n")}`;
    return last ? `${found}\n\n${last.taskId} said last:\n${indented(last)}` : found;
  } catch {
    return "";
  }
}

/** The containers of the job before the update, if it failed. */
async function failuresOf(client: CoveyClient, job: string): Promise<WhyView["failures"]> {
  const run = (await client.runs(job)).find(({ cause }) => cause === "update");
  if (run?.state !== "failed") return [];
  return run.attempts.map(({ task, node, message, endedMs = 0 }) => ({
    taskId: task,
    node,
    message,
    atMs: endedMs,
  }));
}
