import { setTimeout as sleep } from "node:timers/promises";
import {
  type ApiClient,
  type VolumeAction,
  type VolumeMemberView,
  type VolumeView,
} from "../../contract/index";
import { askPatiently, type Patience } from "../jobs/ask-patiently";
import { nameOf, sentenceOf } from "./show";

export const everyMs = 250;
/** Enough for the election of a master and the return of its store. */
export const patience: Patience = { quietMs: 15_000, giveUpMs: 120_000, againMs: everyMs };

export type Tell = (sentence: string) => void;

/**
 * Asks for an action and tells its progress until it is over. The cluster goes on if this is
 * interrupted. Throws Error if the cluster gives up.
 */
export async function follow(
  client: ApiClient,
  name: string,
  action: VolumeAction,
  tell: Tell,
): Promise<VolumeView> {
  const isUnderWay = await underWay(client, name, action);
  const progressOf = (volume: VolumeView): string | undefined => {
    const member = volume.members[action.member ?? 0];
    if (!member || !isUnderWay(member)) return undefined;
    return [sentenceOf(volume, member), member.problem ?? []].flat().join("; ");
  };
  const begun = await client.actOnVolume(name, action);
  const volume = await tellProgress(client, begun, progressOf, tell);
  const member = volume.members[action.member ?? 0];
  // An old copy comes back at once, so only another action can have been given up for it.
  if (volume !== begun && member?.givenUp && action.action !== "restore-copy")
    throw new Error(`${nameOf(volume, member.member)}: ${member.givenUp}`);
  return volume;
}

/** The cluster goes on if this is interrupted. Throws Error unless the drill passes. */
export async function followDrill(
  client: Pick<ApiClient, "actOnVolume" | "volume">,
  name: string,
  tell: Tell,
): Promise<VolumeView> {
  const begun = await client.actOnVolume(name, { action: "drill" });
  const volume = await tellProgress(client, begun, ({ drill }) => drill?.doing, tell);
  const { postponed, failure } = volume.drill ?? { postponed: "its backup was removed" };
  if (postponed !== undefined)
    throw new Error(`the drill of volume '${name}' came to no result: ${postponed}`);
  if (failure !== undefined) throw new Error(`the drill of volume '${name}' failed: ${failure}`);
  return volume;
}

/** Tells each new sentence of `progressOf`, and resolves to the first view for which it has none. */
async function tellProgress(
  client: Pick<ApiClient, "volume">,
  begun: VolumeView,
  progressOf: (volume: VolumeView) => string | undefined,
  tell: Tell,
): Promise<VolumeView> {
  const ask = (signal: AbortSignal) => client.volume(begun.spec.name, { signal });
  for (let [volume, told] = [begun, ""]; ;) {
    const sentence = progressOf(volume);
    if (sentence === undefined) return volume;
    if (sentence !== told) tell((told = sentence));
    await sleep(everyMs);
    volume = await askPatiently(ask, patience, { tell });
  }
}

/** A volume without data is restored when a task asks for it, so an unused one stays pending. */
async function underWay(
  client: ApiClient,
  name: string,
  { action }: VolumeAction,
): Promise<typeof copying> {
  if (action === "restore-copy") return ({ state }) => state === "releasing";
  if (action !== "restore-backup" && action !== "restore-time") return copying;
  const isUsed = (await client.volume(name)).members.some(({ tasks }) => tasks.length > 0);
  return ({ state, problem, staging }) => {
    if (state === "restoring" && !staging && problem !== undefined)
      throw new Error(`${name}: ${problem}`);
    return ["making", "restoring", "releasing"].includes(state) || (state === "pending" && isUsed);
  };
}

function copying({ move, snapshots }: VolumeMemberView): boolean {
  return move !== undefined || snapshots.some(({ taken }) => !taken);
}

/** Before a drain: moves the node's volumes one after the other, or says that they stay. */
export async function leaveNode(
  client: ApiClient,
  node: string,
  moves: boolean,
  tell: Tell,
): Promise<void> {
  for (;;) {
    const volumes = await client.volumes().catch((error: unknown) => {
      // A plain drain does not depend on the answer.
      if (moves) throw error;
      return [];
    });
    const here = volumes.flatMap((volume) =>
      volume.members
        .filter((one) => one.node === node && one.storage === undefined)
        .map(({ member }) => ({ volume, member })),
    );
    const [first] = here;
    if (!first) return;
    if (!moves) {
      const names = here.map(({ volume, member }) => nameOf(volume, member)).join(", ");
      tell(
        `the volumes ${names} stay on ${node}, so their tasks wait for it; --move-volumes moves them`,
      );
      return;
    }
    await follow(client, first.volume.spec.name, { action: "move", member: first.member }, tell);
  }
}
