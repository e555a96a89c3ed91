/** Judges one mishap by what was seen without asking Covey. It does no input or output. */
import { type Shop, stagingSetting } from "./shop";

/** A step follows one output: the user does what it says, and deploys again. */
export const maxSteps = 3;

/** `text` is undefined if no page came. */
interface Answer {
  readonly text: string | undefined;
}

/** The instances, load balancers and database as they run at one moment. */
export interface Sight {
  /** The declared servers that are switched on. */
  readonly living: readonly string[];
  /** Each running container of a service. */
  readonly instances: readonly (Answer & { readonly service: string })[];
  /** The load balancer's second listener on each living server. */
  readonly fronts: readonly (Answer & { readonly host: string })[];
  /** The newest version in the database. undefined: no member tells it. */
  readonly schema: number | undefined;
  /** The primary, and the replicas that stream from it. */
  readonly members: number;
}

export interface Deploy {
  /** The program that it deployed. */
  readonly shop: Shop;
  /** undefined: it has failed, or was interrupted. */
  readonly atSuccess: Sight | undefined;
}

/** The state in which the user left the cluster. */
export interface Rest {
  readonly shop: Shop;
  readonly sight: Sight;
  /** The output of each stack's plan that fails or has changes. */
  readonly openPlans: readonly string[];
}

/** One wish of the user: the first deploy, and then one for each step. */
export interface Pursuit extends Rest {
  readonly deploys: readonly Deploy[];
  /** Nothing is wrong with the program or the cluster, so the first deploy must succeed. */
  readonly isFlawless: boolean;
}

export interface Observation {
  readonly pursuits: readonly Pursuit[];
  /** A server is in trouble, so instances may be on their way to another at any moment. */
  readonly losesInstances: boolean;
  /** After the end of the trouble, such as the return of a server. undefined: it needs no end. */
  readonly afterwards: Rest | undefined;
  readonly confirmedWrites: number;
  /** The ids of confirmed writes that are not there. undefined: the shop does not list its orders. */
  readonly missing: readonly string[] | undefined;
  /** Instances that started before the migration to their schema had ended, in their own words. */
  readonly earlyStarts: readonly string[];
  /** How often the migration of the last release has succeeded during this mishap. */
  readonly migrations: number;
}

export interface Fault {
  readonly rule: "state" | "verdict" | "migration" | "data" | "next plan";
  readonly text: string;
}

/** Empty: the mishap needed no expert. */
export function faultsOf(seen: Observation): Fault[] {
  const { pursuits, afterwards } = seen;
  const under = (rule: Fault["rule"], texts: readonly string[]) =>
    texts.map((text) => ({ rule, text }));
  const late = afterwards ? differencesOf(afterwards.shop, afterwards.sight) : [];
  const plans = [...pursuits, ...(afterwards ? [afterwards] : [])].flatMap((one) => one.openPlans);
  return [
    ...under("state", [...pursuits.flatMap(shortfalls), ...late.map((one) => `afterwards ${one}`)]),
    ...under(
      "verdict",
      pursuits.flatMap((one) => falseVerdicts(one, seen.losesInstances)),
    ),
    ...under("migration", [...seen.earlyStarts, ...repeatedMigrations(seen)]),
    ...under("data", losses(seen)),
    ...under("next plan", plans),
  ];
}

/** Empty: the declared state is reached, as far as the living servers can hold it. */
export function differencesOf(shop: Shop, sight: Sight): string[] {
  const { living, instances, members } = sight;
  const surplus = servicesOf(shop).flatMap(({ service, count }) => {
    const running = instances.filter((one) => one.service === service).length;
    return running > count ? [`${service} has ${running} containers, not ${count}`] : [];
  });
  const lacking = members < living.length;
  return [
    ...untruths(shop, sight, false),
    ...surplus,
    ...(lacking ? [`the database has ${members} members, not ${living.length}`] : []),
  ];
}

/** The broken promises of a successful deploy. Old containers may still be stopping, but not serving. */
function untruths(shop: Shop, sight: Sight, isOneEnough: boolean): string[] {
  const parts = servicesOf(shop).map(({ service, text, count }) => ({
    service,
    text,
    count,
    answers: sight.instances.filter((one) => one.service === service),
  }));
  const front = { service: "front", text: pageOf(shop), count: sight.living.length };
  const wrong = [...parts, { ...front, answers: sight.fronts }].flatMap((part) => {
    const { service, text, count } = part;
    const texts = part.answers.flatMap((one: Answer) => one.text ?? []);
    const others = new Set(texts.filter((one) => one !== text));
    if (others.size > 0) return [`${service} answers '${[...others].join("', '")}', not '${text}'`];
    if (texts.length >= (isOneEnough ? 1 : count)) return [];
    return [`${texts.length} of ${count} instances of ${service} answer`];
  });
  const { schema } = shop.release;
  // A reverted release runs on the newer schema.
  const isMigrated = (sight.schema ?? 0) >= schema;
  return isMigrated
    ? wrong
    : [...wrong, `the schema is ${sight.schema ?? "unknown"}, not ${schema}`];
}

function pageOf({ release, setting }: Shop): string {
  return `production ${release.code} ${setting}`;
}

function servicesOf(shop: Shop): { service: string; text: string; count: number }[] {
  const { staging } = shop;
  const own = [
    { service: "web", text: pageOf(shop), count: shop.instances },
    { service: "worker", text: pageOf(shop), count: 1 },
  ];
  if (!staging) return own;
  const text = `staging ${staging.release.code} ${stagingSetting}`;
  return [...own, { service: `web${staging.suffix}`, text, count: 1 }];
}

function shortfalls({ deploys, shop, sight }: Pursuit): string[] {
  const steps = deploys.length - 1;
  return [
    ...(steps > maxSteps ? [`it took ${steps} steps`] : []),
    ...(deploys.at(-1)?.atSuccess ? [] : [`the deploy still fails after ${steps} steps`]),
    ...differencesOf(shop, sight),
  ];
}

function falseVerdicts({ deploys, isFlawless }: Pursuit, losesInstances: boolean): string[] {
  const early = deploys.flatMap(({ shop, atSuccess }, index) =>
    (atSuccess ? untruths(shop, atSuccess, losesInstances) : []).map(
      (text) => `deploy ${index + 1} reported success, but ${text}`,
    ),
  );
  const isNeedless = isFlawless && !deploys[0]?.atSuccess;
  return isNeedless ? ["the first deploy failed, though nothing was wrong", ...early] : early;
}

/**
 * Each deploy may try again, but the two services must not run the job once each. A release that comes
 * back after another one has also run its job the time before.
 */
function repeatedMigrations({ pursuits, migrations }: Observation): string[] {
  const releases = pursuits.map(({ shop }) => `${shop.release.code} ${shop.setting}`);
  const last = releases.at(-1);
  const earlier = releases
    .slice(0, -1)
    .filter((one, at) => one === last && releases[at + 1] !== last);
  const deploys = (pursuits.at(-1)?.deploys.length ?? 0) + earlier.length;
  return migrations > deploys ? [`it succeeded ${migrations} times in ${deploys} deploys`] : [];
}

function losses({ missing, confirmedWrites }: Observation): string[] {
  if (missing === undefined) return ["the shop does not list its orders"];
  if (missing.length > 0)
    return [`${missing.length} confirmed writes are lost, such as ${missing[0]}`];
  return confirmedWrites === 0 ? ["no write was confirmed, so none could be lost"] : [];
}
