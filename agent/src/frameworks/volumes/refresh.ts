/**
 * A refresh gives a scope's volumes the backups of other volumes. `stage` fills and scrubs a second copy of
 * each, as for a restore. No other task gets such a copy until one write has switched them all.
 */
import type { VolumeView } from "../../contract/index";
import {
  advanced,
  freshMember,
  type Member,
  type OldCopy,
  type Staged,
  type Volume,
  withoutDrill,
  withoutStaged,
} from "../../model/volume/record";
import { jobsOf } from "../../model/volume/volume";
import { ControlError } from "../../ports/control";
import type { DiskAccount } from "./disk-account";
import { hasService } from "./move";
import type { Pass } from "./pass";
import { type Registry, withMember } from "./registry";
import { chooseNode, outgoingTasks, refusal, restoreOf, switched } from "./restore";
import { stopRuns } from "./restore-runs";
import { hasData } from "./rules";

/** The key of a refresh begins with it, and so does the `restoreId` of its data. */
const keyPrefix = "fresh";
/** They switch in one transaction of the store. */
const togetherMax = 20;

/**
 * Only the declarations say which volumes get which data, so no request can turn a refresh round or
 * leave a volume out. Throws ControlError.
 */
export function requestRefresh(registry: Registry, account: DiskAccount, named: Volume): Volume[] {
  if (!named.refreshFrom || named.removed)
    throw refusal(
      named,
      "has no 'refreshFrom', so no refresh may replace its data: declare that on the stage that gets the copy",
    );
  const all = [...registry.volumes.values()].filter(
    ({ scope, refreshFrom, removed }) => scope === named.scope && refreshFrom && !removed,
  );
  const running = named.states[0]?.staged;
  if (running?.refresh && all.every((one) => stagedIn(one, running.key))) return [named];
  if (all.length > togetherMax)
    throw new ControlError(
      "conflict",
      `${all.length} volumes of one scope have 'refreshFrom', but a refresh takes ${togetherMax} at most: move some into another scope`,
    );
  const key = keyPrefix + registry.host.random.hex(8).slice(keyPrefix.length);
  const together = all.map(({ name }) => name);
  return all.map((volume) => begun(registry, account, volume, { key, together }));
}

function begun(
  registry: Registry,
  account: DiskAccount,
  before: Volume,
  { key, together }: { readonly key: string; readonly together: readonly string[] },
): Volume {
  const volume = withOld(withoutDrill(before, "a refresh"), (one) =>
    one.doomed && isRefreshed(one) ? { ...one, discard: true } : one,
  );
  const { name, refreshFrom: source, states } = volume;
  const [first = freshMember] = states;
  const obstacle = obstacleOf(registry, volume);
  if (obstacle !== undefined || !source) throw refusal(volume, obstacle ?? "has no 'refreshFrom'");
  const freed = leavingCopies(volume).map(({ node }) => node);
  const node = chooseNode(registry, account, volume, { repository: source.repository, freed });
  if (node === undefined)
    throw refusal(volume, `has no data on a node that is there: see 'covey volumes why ${name}'`);
  const staged = {
    ...restoreOf(registry, volume, { backup: "latest" }),
    job: jobsOf(name).refresh,
    key,
    copy: registry.newCopy(volume, node),
    claims: [],
    refresh: { together, scrub: source.scrub },
  };
  return withMember(volume, 0, advanced(first, { staged, givenUp: undefined }));
}

function obstacleOf({ volumes }: Registry, volume: Volume): string | undefined {
  const { name, refreshFrom, states } = volume;
  const source = volumes.get(refreshFrom?.volume ?? name);
  if (source && source.name !== name && !source.removed && source.refreshFrom?.volume === name)
    return `and volume '${source.name}' name each other in 'refreshFrom', so one of them has the original: remove the prop from that one`;
  if (states.some(({ staged, restore }) => staged ?? restore))
    return "is being restored: try again afterwards";
  if (states.some(({ move }) => move)) return "is moving: try again afterwards";
  return states.some(hasData)
    ? undefined
    : "has not been used yet: deploy a service that mounts it";
}

/** Whether the node still has a discarded copy, whose disk the new one may need. */
export function awaitsRoom({ volume }: Pass, { refresh, copy }: Staged): boolean {
  return refresh !== undefined && leavingCopies(volume).some(({ node }) => node === copy.node);
}

function leavingCopies({ states }: Volume): OldCopy[] {
  return states
    .flatMap(({ old }) => old)
    .filter(({ discard, storage, unreserved }) => discard && storage === undefined && !unreserved);
}

/** Gives the refresh up if it has ended for one of its volumes. undefined: it goes on. */
export async function leftAlone(pass: Pass, staged: Staged): Promise<Member | undefined> {
  const { registry, member, volume } = pass;
  const { job, key, refresh } = staged;
  const lost = refresh?.together.find((name) => !stagedIn(registry.volumes.get(name), key));
  if (lost === undefined) return undefined;
  const why = volume.refreshFrom
    ? `its refresh was given up with that of volume '${lost}'`
    : "its refresh was given up, because it has lost 'refreshFrom'";
  // A killed task would count as a failure of its job.
  if (registry.world.jobDefinitions().some(({ name }) => name === job))
    await stopRuns(registry, job, (run) => run.includes(`-${key}`), why);
  return withoutStaged(member, why);
}

/** The last volume that gets ready finds all others ready, and so does a new master. */
export async function switchTogether(
  { registry }: Pass,
  { key, refresh }: Staged,
): Promise<undefined> {
  const names = refresh?.together ?? [];
  const next = (): Volume[] => {
    const ready = names.flatMap((name) => {
      const volume = registry.volumes.get(name);
      const staged = stagedIn(volume, key);
      const isReady = staged?.refresh?.isReady && registry.master.isAttached(staged.copy.node);
      return volume && isReady ? { volume, staged } : [];
    });
    if (ready.length < names.length) return [];
    // The data from before the first refresh exists nowhere else, so only a person deletes it.
    return ready.map(({ volume, staged }) =>
      withOld(switched(registry, volume, staged), (one) =>
        isRefreshed(one) && wasCurrent(volume, one) ? { ...one, doomed: true } : one,
      ),
    );
  };
  if (next().length > 0) await registry.update(next);
  return undefined;
}

function stagedIn(volume: Volume | undefined, key: string): Staged | undefined {
  const { staged } = volume?.states[0] ?? {};
  return staged?.key === key && volume?.refreshFrom && !volume.removed ? staged : undefined;
}

function isRefreshed({ restoreId }: Pick<Member, "restoreId">): boolean {
  return restoreId?.startsWith(keyPrefix) === true;
}

function wasCurrent({ states }: Volume, { id }: OldCopy): boolean {
  return states.some(({ copy }) => copy?.id === id);
}

function withOld(volume: Volume, change: (one: OldCopy) => OldCopy): Volume {
  return { ...volume, states: volume.states.map((one) => ({ ...one, old: one.old.map(change) })) };
}

export function viewRefresh(registry: Registry, volume: Volume): VolumeView["refresh"] {
  const [first = freshMember] = volume.states;
  if (first.staged?.refresh) return { id: first.staged.key, phase: "staging" };
  if (!isRefreshed(first)) return undefined;
  const isStarting =
    outgoingTasks(registry, volume).length > 0 ||
    (hasService({ registry, volume, number: 0 }) &&
      !volume.states.some((one) => registry.isServed(one)));
  return { id: first.restoreId ?? "", phase: isStarting ? "starting" : "done" };
}
