/** Judges one edit by what its plan said and what then happened. It does no input or output. */
import { isDeepStrictEqual } from "node:util";
import type { Names, Shop } from "./shop";

export interface Diagnostic {
  readonly summary: string;
  readonly detail: string;
}

export interface Plan {
  readonly errors: readonly Diagnostic[];
  readonly warnings: readonly Diagnostic[];
  /** Such as `update covey_service.web`. A move of an address is none. */
  readonly changes: readonly string[];
  /** The attribute `effect` by the service's name, where the plan knows it. */
  readonly effects: Readonly<Record<string, string>>;
}

export interface FailedRequest {
  /** The first part on the request's way that did not work. */
  readonly at: Extract<keyof Names, "balancer" | "web" | "orders" | "database" | "files">;
  readonly error: string;
}

export interface Answer {
  readonly stage: "production" | "staging";
  readonly from: string;
  readonly text: string;
}

/** The ids of confirmed writes that are not there. */
export type Missing = Readonly<Record<"database" | "files", readonly string[]>>;

export interface Observation {
  readonly before: Shop;
  readonly after: Shop;
  /** The plan that the user read before the deploy. */
  readonly plan: Plan;
  /** Deploys that failed, and parts that did not work afterwards. */
  readonly breakdowns: readonly string[];
  readonly failedRequests: readonly FailedRequest[];
  readonly missing: Missing;
  /** The answers after the deploy to the question for stage and code. */
  readonly answers: readonly Answer[];
  /** The names of containers that ran before the edit, and not after it. */
  readonly stopped: readonly string[];
  /** One for each stack. After a refusal, it is the plan of the former program. */
  readonly nextPlans: readonly Plan[];
}

export interface Fault {
  readonly rule: "refusal" | "deploy" | "requests" | "data" | "code" | "containers" | "next plan";
  readonly text: string;
}

export const isRefused = (plan: Plan): boolean => plan.errors.length > 0;

export const textsOf = (all: readonly Diagnostic[]): string[] =>
  all.map(({ summary, detail }) => `${summary}: ${detail}`);

/** Empty: the edit was right. */
export function faultsOf(seen: Observation): Fault[] {
  const under = (rule: Fault["rule"], texts: readonly string[]) =>
    texts.map((text) => ({ rule, text }));
  return [
    ...under("refusal", wrongRefusals(seen)),
    ...under("deploy", seen.breakdowns),
    ...under("requests", unannouncedFailures(seen)),
    ...under("data", losses(seen)),
    ...under("code", wrongAnswers(seen)),
    ...under("containers", needlessStops(seen)),
    ...under("next plan", seen.nextPlans.flatMap(leftToDo)),
  ];
}

function meansTheSame({ before, after }: Observation): boolean {
  return isDeepStrictEqual({ ...before, layout: after.layout }, after);
}

/** A plan may refuse only for a thing that the edit touches, or a crash would pass for a refusal. */
function wrongRefusals(seen: Observation): string[] {
  const touched = touchedParts(seen);
  return textsOf(seen.plan.errors)
    .filter((text) => !touched.some((part) => isNamed(part, text, seen)))
    .map((text) => `it names nothing that the edit changes: ${text}`);
}

function touchedParts({ before, after }: Observation): (keyof Names)[] {
  const said = (shop: Shop, part: keyof Names) => {
    const { names, ports, memoryMib, renamedFrom } = shop;
    const others = { image: shop.code, volume: shop.volumeMib, web: shop.scales };
    const settings: Partial<Record<keyof Names, unknown>>[] = [
      ...[names, ports, memoryMib, renamedFrom, others],
      { balancer: ports.admin },
    ];
    return settings.map((setting) => setting[part]);
  };
  const parts = Object.keys(before.names) as (keyof Names)[];
  return parts.filter((part) => !isDeepStrictEqual(said(before, part), said(after, part)));
}

function isNamed(part: keyof Names, text: string, { before, after }: Observation): boolean {
  return [before, after].some(({ names }) => text.includes(`'${names[part]}'`));
}

/** A plan that refuses changes nothing, so its warnings excuse nothing. */
function warns(harm: string, part: keyof Names, seen: Observation): boolean {
  const fits = ({ summary }: Diagnostic) => summary.includes(harm) && isNamed(part, summary, seen);
  return !isRefused(seen.plan) && seen.plan.warnings.some(fits);
}

function endsFirst(part: keyof Names, seen: Observation): boolean {
  const effect = seen.plan.effects[seen.after.names[part]];
  return !isRefused(seen.plan) && effect?.startsWith("each instance ends first") === true;
}

function unannouncedFailures(seen: Observation): string[] {
  const parts = new Set(seen.failedRequests.map(({ at }) => at));
  return [...parts]
    .filter((part) => !warns("may fail requests", part, seen) && !endsFirst(part, seen))
    .map((part) => {
      const errors = seen.failedRequests.filter(({ at }) => at === part).map(({ error }) => error);
      return `${errors.length} failed at '${seen.after.names[part]}' without a warning: ${some(errors)}`;
    });
}

function losses({ missing, after }: Observation): string[] {
  return (["database", "files"] as const)
    .filter((part) => missing[part].length > 0)
    .map(
      (part) =>
        `'${after.names[part]}' lacks ${missing[part].length} confirmed writes: ${some(missing[part])}`,
    );
}

function wrongAnswers({ before, after, plan, answers }: Observation): string[] {
  const { code } = isRefused(plan) ? before : after;
  const wrong = answers
    .filter(({ stage, text }) => text !== `${stage} ${code}`)
    .map(({ stage, from, text }) => `${from} answers '${text}', not '${stage} ${code}'`);
  return [...new Set(wrong)];
}

function needlessStops(seen: Observation): string[] {
  if (seen.stopped.length === 0) return [];
  if (isRefused(seen.plan)) return [`the plan refused, but these stopped: ${some(seen.stopped)}`];
  return meansTheSame(seen) ? [`it means the same, but these stopped: ${some(seen.stopped)}`] : [];
}

function leftToDo({ errors, changes }: Plan): string[] {
  return [...textsOf(errors), ...changes];
}

function some(texts: readonly string[]): string {
  const different = [...new Set(texts)];
  return [...different.slice(0, 3), ...(different.length > 3 ? ["..."] : [])].join("; ");
}
