/** Decides what a request does to the services. Nothing is stored unless all of it is valid. */
import { asWritten } from "../../frameworks/services/versions/version";
import type { ServiceSpec } from "../../model/service";
import type { App, Posted } from "./apps";
import { complete, ServicePorts } from "./complete";
import { type AppDefinition, invalid, InvalidDefinition, readApp } from "./definition";
import { changedKeys, foreignChange } from "./foreign";
import { appsNamed, dependenciesOf, inOrder, ofApp } from "./groups";
import { isWithin, parentOf, serviceNameOf } from "./names";
import { MarathonRefusal } from "./refusal";
import { toSpec } from "./to-spec";

/** A request, as the apps that it wants to have and to lose. */
export interface Wish {
  readonly put?: readonly AppDefinition[];
  readonly remove?: readonly App[];
  /** The dependencies of the groups that it names. Other groups keep theirs. */
  readonly groups?: Posted["groups"];
  /** The tasks of the apps in `put` are replaced even if nothing changes. */
  readonly restarts?: boolean;
}

export type Step = { readonly id: string } & (
  | { readonly kind: "put"; readonly before: App | undefined; readonly spec: ServiceSpec }
  | { readonly kind: "remove" | "restart"; readonly before: App }
  | {
      readonly kind: "amend";
      readonly before: App;
      readonly change: (stored: ServiceSpec) => ServiceSpec;
    }
);

interface Terms {
  readonly atMs: number;
  readonly commandImage: string | undefined;
}

/** The stored service holds an app's texts up to three times, and must fit one value of the store. */
const postedBytesMost = 100 * 1024;

/**
 * The steps in rounds: each app comes after those that it depends on. Apps that do not change have no
 * step. Throws InvalidDefinition and MarathonRefusal.
 */
export function planOf(apps: readonly App[], wish: Wish, terms: Terms): Step[][] {
  const { put = [], remove = [] } = wish;
  const world = new World(apps, wish);
  const rounds: Step[][] = [remove.map((before) => ({ kind: "remove", id: before.id, before }))];
  const wanted = new Map(put.map((app) => [app.id, app]));
  if (wanted.size < put.length) throw invalid("id", "an app is there twice: remove one");
  const depths = new Map<string, number>();
  for (const id of inOrder(world.ids, (one) => [one, world.after(one)])) {
    const depth = 1 + Math.max(0, ...world.after(id).map((one) => depths.get(one) ?? 0));
    depths.set(id, depth);
    const app = wanted.get(id);
    const step = app && naming(put.length > 1 ? id : undefined, () => world.stepOf(app, terms));
    if (step) (rounds[depth] ??= []).push(step);
  }
  return rounds.filter((round) => round.length > 0);
}

function naming<T>(id: string | undefined, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw id !== undefined && error instanceof InvalidDefinition ? ofApp(id, error) : error;
  }
}

/** The apps as they will be after the request. */
class World {
  readonly ids: readonly string[];
  readonly #before: ReadonlyMap<string, App>;
  readonly #groups: Posted["groups"];
  readonly #after = new Map<string, readonly string[]>();
  readonly #ports: ServicePorts;

  constructor(
    apps: readonly App[],
    private readonly wish: Wish,
  ) {
    const { put = [], remove = [], groups = [] } = wish;
    const removed = new Set(remove);
    const staying = apps.filter((app) => !removed.has(app));
    this.#before = new Map(staying.map((app) => [app.id, app]));
    refuseClashes(staying, put);
    const own = apps.filter((app) => app.isOwn);
    const known = [...own.flatMap((app) => app.posted.groups), ...groups];
    this.#groups = [...new Map(known.map((one) => [one.id, one])).values()]
      .filter(({ dependencies }) => dependencies.length > 0)
      .map(({ id, dependencies }) => ({ id, dependencies }));
    this.ids = [...new Set([...this.#before.keys(), ...put.map(({ id }) => id)])];
    const stored = own.filter((app) => !removed.has(app)).map((app) => app.posted.app);
    for (const app of [...stored, ...put])
      this.#after.set(app.id, appsNamed(dependenciesOf(app, this.#groups), this.ids));
    this.#ports = new ServicePorts([
      ...own.flatMap((app) => app.servicePorts),
      ...put.flatMap(({ ports }) => ports.map(({ servicePort }) => servicePort)),
    ]);
  }

  after(id: string): readonly string[] {
    return this.#after.get(id) ?? [];
  }

  stepOf(wanted: AppDefinition, terms: Terms): Step | undefined {
    const { id } = wanted;
    const before = this.#before.get(id);
    if (before && !before.isOwn) return this.#foreignStep(before, wanted);
    const app = complete(wanted, this.#ports.assign(wanted, before?.servicePorts ?? []));
    const groups = this.#groups.filter((group) => isWithin(id, group.id));
    const { isKept, isSame } = this.#compared(before, { app, groups });
    // A key that Covey refuses does not survive completing, so the app is read again with it.
    const spec = specOf(
      { ...readApp(app), unknown: wanted.unknown },
      isKept ? before : undefined,
      terms,
    );
    if (isKept && isSame) return undefined;
    const marathon = this.#record({ app, groups }, { before, isKept, atMs: terms.atMs });
    return { kind: "put", id, before, spec: { ...spec, marathon } };
  }

  /** `isKept`: the tasks may stay. `isSame`: the definition and its groups are unchanged. */
  #compared(before: App | undefined, { app, groups }: Posted) {
    if (!before) return { isKept: false, isSame: false };
    const keys = changedKeys(before.posted.app, app);
    return {
      isKept: keys.every((key) => key === "instances") && !this.wish.restarts,
      isSame: keys.length === 0 && JSON.stringify(before.posted.groups) === JSON.stringify(groups),
    };
  }

  #foreignStep(before: App, wanted: AppDefinition): Step | undefined {
    const { id } = before;
    if (this.wish.restarts) return { kind: "restart", id, before };
    if (changedKeys(before.posted.app, wanted.posted).length + wanted.unknown.length === 0)
      return undefined;
    return { kind: "amend", id, before, change: foreignChange(before, wanted) };
  }

  #record(
    posted: Posted,
    { before, isKept, atMs }: { before: App | undefined; isKept: boolean; atMs: number },
  ): ServiceSpec["marathon"] {
    const text = JSON.stringify(posted);
    if (Buffer.byteLength(text) > postedBytesMost)
      throw invalid("", `an app has at most ${postedBytesMost} bytes: move large texts to fetch`);
    const { createdMs = atMs, configuredMs = atMs } = before?.view.spec.marathon ?? {};
    const after = this.after(posted.app.id).map(
      (id) => this.#before.get(id)?.view.spec.name ?? serviceNameOf(id),
    );
    return {
      posted: text,
      createdMs,
      configuredMs: isKept ? configuredMs : atMs,
      changedMs: atMs,
      ...(after.length > 0 && { after }),
    };
  }
}

/**
 * `kept`: the app whose tasks stay. Its service is not made anew, because another caller or a later
 * version of Covey might make another one.
 */
function specOf(app: AppDefinition, kept: App | undefined, terms: Terms): ServiceSpec {
  const version = new Date(terms.atMs).toISOString();
  const commandImage = kept?.view.spec.image ?? terms.commandImage;
  const spec = toSpec(app, { commandImage, version });
  if (!kept) return spec;
  // An app has no secrets, so its view is its whole definition.
  const stored = asWritten(kept.view.spec as ServiceSpec);
  const { instances, update, exclusive } = spec;
  return { ...stored, instances, update, exclusive: stored.exclusive && exclusive };
}

/** Two apps need two services, and an id cannot be an app and a group. */
function refuseClashes(staying: readonly App[], put: readonly AppDefinition[]): void {
  const holders = new Map(staying.map(({ id, view }) => [view.spec.name, id]));
  const known = new Set(holders.values());
  const ids = new Set([...known, ...put.map(({ id }) => id)]);
  const groups = new Set([...ids].flatMap(groupsOf));
  for (const { id } of put.filter((app) => !known.has(app.id))) {
    const name = serviceNameOf(id);
    const holder = holders.get(name) ?? id;
    if (holder !== id) throw conflict(`'${id}' would be the service '${name}', as '${holder}' is`);
    holders.set(name, id);
    const both = groups.has(id) ? id : groupsOf(id).find((group) => ids.has(group));
    if (both !== undefined) throw conflict(`'${both}' cannot be an app and a group`);
  }
}

function conflict(why: string): MarathonRefusal {
  return new MarathonRefusal(409, `${why}: choose another id`);
}

function groupsOf(id: string): string[] {
  const parent = parentOf(id);
  return parent === "/" ? [] : [parent, ...groupsOf(parent)];
}
