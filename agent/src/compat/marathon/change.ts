/** Carries out a request that changes apps. */
import { Semaphore } from "../../model/semaphore";
import { App, appsOf, unknownApp, versionsOf } from "./apps";
import { readApp } from "./definition";
import { planOf, type Step, type Wish } from "./plan";
import { type Deployed, deploymentOf } from "./deployment-id";
import type { Asked, Change } from "./seam";
import { MarathonRefusal } from "./refusal";
import { isSet } from "./seam";

type Wishing = (apps: readonly App[]) => Wish | Promise<Wish>;

const writesAtOnce = 16;
/** The last version of each agent's API. Versions are times, and two changes may share a millisecond. */
const lastMs = new WeakMap<Semaphore, number>();

/** `wishing` sees the result of all earlier changes. */
export function deploy(
  asked: Asked,
  wishing: Wishing,
  isForced = isSet(asked.request.query, "force"),
): Promise<Change> {
  return asked.changing.run(async () => {
    await asked.services.prepareChange();
    const { rounds, atMs } = await planned(asked, wishing);
    const before = rounds.flat().flatMap((step) => step.before ?? []);
    if (!isForced) refuseLocked(asked, before);
    await tryAmendments(asked, rounds.flat());
    const after: App[] = [];
    for (const round of rounds) after.push(...(await carryOut(asked, round)));
    const deployed = deploymentOf(new Date(atMs).toISOString());
    const [first] = after;
    const isForeign = first && after.every((app) => !app.isOwn);
    const deploymentId = isForeign ? first.deploymentId : deployed.deploymentId;
    const change = { ...deployed, deploymentId, before, after };
    asked.watch.changed(asked, change);
    return change;
  });
}

/** Stores nothing. */
export async function planned(
  asked: Asked,
  wishing: Wishing,
): Promise<{ readonly rounds: Step[][]; readonly atMs: number }> {
  const apps = appsOf(asked.services);
  const newestMs = apps.reduce(
    (most, app) => Math.max(most, app.versionMs),
    lastMs.get(asked.changing) ?? 0,
  );
  const atMs = Math.max(Math.floor(asked.wallMs()), newestMs + 1);
  lastMs.set(asked.changing, atMs);
  const { commandImage } = asked.request;
  return { rounds: planOf(apps, await wishing(apps), { atMs, commandImage }), atMs };
}

function refuseLocked(asked: Asked, apps: readonly App[]): void {
  const foreign = apps.find((app) => !app.isOwn);
  if (foreign)
    throw new MarathonRefusal(
      409,
      `App '${foreign.id}' belongs to Terraform or to Covey's own API, and the next apply reverts a change. Change its program, or override with the option '?force=true'.`,
      { deployments: [] },
    );
  const deployments = asked.watch.locks(asked, apps).map((id) => ({ id }));
  if (deployments.length > 0)
    throw new MarathonRefusal(
      409,
      "App is locked by one or more deployments. Override with the option '?force=true'. View details at '/v2/deployments/<DEPLOYMENT_ID>'.",
      { deployments },
    );
}

/** Only the stored service shows whether a change to it is valid, so it is tried before any write. */
async function tryAmendments({ services }: Asked, steps: readonly Step[]): Promise<void> {
  for (const step of steps)
    if (step.kind === "amend" && steps.length > 1)
      await services.editService(step.before.view.spec.name, (stored) => {
        step.change(stored);
        return stored;
      });
}

/** Ends only when all writes have ended, so that the next change sees them. */
async function carryOut(asked: Asked, round: readonly Step[]): Promise<App[]> {
  const writing = new Semaphore(writesAtOnce);
  const writes = round.map((step) => writing.run(() => take(asked, step)));
  await Promise.allSettled(writes);
  return (await Promise.all(writes)).flatMap((app) => app ?? []);
}

async function take({ services, request }: Asked, step: Step): Promise<App | undefined> {
  const { caller } = request;
  if (step.kind === "put") {
    const view = await services.putService(step.spec, caller);
    return new App({ ...view, spec: { ...view.spec, marathon: step.spec.marathon } });
  }
  const { name } = step.before.view.spec;
  if (step.kind === "amend") return new App(await services.editService(name, step.change, caller));
  if (step.kind === "restart") return new App(await services.restartService(name, caller));
  await services.deleteService(name);
  return undefined;
}

export function among(apps: readonly App[], id: string): App {
  const app = apps.find((one) => one.id === id);
  if (app) return app;
  throw unknownApp(id);
}

export function deployedOf({ deploymentId, version }: Deployed): Deployed {
  return { deploymentId, version };
}

export async function scaleApps(
  asked: Asked,
  counts: ReadonlyMap<string, number>,
): Promise<Deployed> {
  const wishing: Wishing = (apps) => ({
    put: [...counts].map(([id, instances]) =>
      readApp({ ...among(apps, id).posted.app, instances }),
    ),
  });
  return deployedOf(await deploy(asked, wishing));
}

/** Takes the last change of each app back. An app that this change made is deleted. */
export async function revertApps(asked: Asked, ids: readonly string[]): Promise<Deployed> {
  const wishing: Wishing = async (all) => {
    const apps = ids.map((id) => among(all, id));
    const remove = apps.filter((app) => app.view.spec.marathon?.createdMs === app.versionMs);
    const put = [];
    for (const app of apps.filter((one) => !remove.includes(one))) {
      const versions = await versionsOf(asked.services, app);
      const earlier = versions.find(({ versionMs }) => versionMs < app.versionMs);
      if (!earlier)
        throw new MarathonRefusal(
          409,
          `no earlier version of app '${app.id}' is known here: put its definition again, or use 'covey rollback ${app.view.spec.name}'`,
        );
      put.push(readApp(earlier.posted.app));
    }
    return { put, remove };
  };
  return deployedOf(await deploy(asked, wishing, true));
}
