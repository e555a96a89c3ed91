/** Chooses where a member moves, and which other volumes must move along. */
import { explainShortage, noResources } from "../../model/sharing/resources";
import type { TaskSpec } from "../../model/task/task";
import {
  advanced,
  type Copy,
  freshMember,
  isSwitched,
  localMiB,
  titleOf,
  type Volume,
  withoutMove,
} from "../../model/volume/record";
import { ControlError } from "../../ports/control";
import { explainNode } from "../kit/constraints";
import { listRefusals } from "../kit/refusals";
import { explainHome } from "../kit/volume-places";
import type { DiskAccount } from "./disk-account";
import { type Registry, withMember } from "./registry";
import { readyStandby } from "./takeover";

interface Request {
  readonly volume: Volume;
  readonly number: number;
  /** The node where the member lies. */
  readonly from: string;
  readonly to: string | undefined;
}

/** The changed records. A move to the member's own node ends a move that has not switched yet. */
export function requestMove(registry: Registry, account: DiskAccount, request: Request): Volume[] {
  const { volume, number, from, to } = request;
  const { move } = volume.states[number] ?? {};
  if (move && !isSwitched(move) && (to ?? move.other.node) === move.other.node) return [];
  if (isConversion(request)) return [converted(registry, account, request)];
  const { volumes, services } = companionsOf(registry, volume);
  const target =
    to === from ? undefined : chooseTarget(registry, account, request, { volumes, services });
  const group = registry.host.random.hex(4);
  return volumes.flatMap((one) => {
    const before = one.states[number];
    if (before?.copy?.node !== from || before.fresh) return [];
    if (target === undefined && (!before.move || isSwitched(before.move))) return [];
    const next =
      target === undefined
        ? undefined
        : ({ phase: "copying", group, other: targetCopy(registry, one, number, target) } as const);
    return withMember(
      one,
      number,
      advanced(withoutMove(before), { move: next, givenUp: undefined }),
    );
  });
}

/** A standby copy lacks only the last changes. One that fails to follow might fail the move too. */
function targetCopy(registry: Registry, volume: Volume, number: number, node: string): Copy {
  const { standby } = readyStandby(registry, volume.states[number] ?? freshMember) ?? {};
  const { id = "", sizeMiB, mark, form, held } = standby ?? {};
  const isFit =
    standby?.node === node &&
    sizeMiB === volume.sizeMiB &&
    [form, "auto"].includes(volume.form) &&
    !held &&
    registry.standbys.get(id)?.failure === undefined;
  return isFit ? { id, node, sizeMiB, mark, form, snapshots: [] } : registry.newCopy(volume, node);
}

/** Whether the data changes its storage, and not its node. Throws ControlError if it can change neither. */
function isConversion({ volume, number, from, to = from }: Request): boolean {
  if (staysOnStorage(volume))
    throw new ControlError(
      "conflict",
      `volume '${volume.name}' is on storage '${volume.storage ?? ""}' and follows its tasks: drain their node or change their constraints; to move it to a node's disk, first deploy it without 'storage'`,
    );
  const isChanged = volume.states[number]?.copy?.storage !== volume.storage;
  return isChanged && (volume.storage !== undefined || to === from);
}

function staysOnStorage({ storage, states }: Volume): boolean {
  return storage !== undefined && states[0]?.copy?.storage === storage;
}

/** Moves the data onto a shared storage, or off it. It is copied on the node where its task runs. */
function converted(registry: Registry, account: DiskAccount, request: Request): Volume {
  const { volume, number, from } = request;
  const member = volume.states[number];
  const freeMiB = account.free().find(({ node }) => node === from)?.free.diskMiB ?? 0;
  if (!member || member.move)
    throw new ControlError("conflict", `volume '${volume.name}' is moving: try again afterwards`);
  if (volume.storage === undefined && freeMiB < volume.sizeMiB)
    throw new ControlError(
      "conflict",
      `volume '${volume.name}' needs ${volume.sizeMiB} MiB on node ${from}, which has ${Math.floor(freeMiB)} free: name another with --to`,
    );
  const other = registry.newCopy(volume, from);
  const move = { phase: "copying", group: other.id, other } as const;
  return withMember(volume, number, advanced(member, { move, givenUp: undefined }));
}

/** The volumes that services mount together with this one, and those services. */
function companionsOf(registry: Registry, { name }: Volume) {
  const all = Object.values(registry.host.desired().services);
  const { volumes, users } = mountedTogether(registry, name, all);
  return { volumes, services: users };
}

/** The volume, then all that these services or jobs tie to its node, and the users of any of them. */
export function mountedTogether<User extends Pick<TaskSpec, "volumes">>(
  registry: Registry,
  name: string,
  all: readonly User[],
): { volumes: Volume[]; users: User[] } {
  const names = new Set([name]);
  const mounting = () =>
    all.filter(({ volumes }) => volumes?.some(({ volume }) => names.has(volume)));
  for (let known = 0; known < names.size;) {
    known = names.size;
    for (const { volumes = [] } of mounting()) for (const { volume } of volumes) names.add(volume);
  }
  return {
    volumes: [...names]
      .flatMap((one) => registry.volumes.get(one) ?? [])
      .filter((one) => !staysOnStorage(one)),
    users: mounting(),
  };
}

/** Prefers the node of the standby copy, and then the one with the most free disk. */
function chooseTarget(
  registry: Registry,
  account: DiskAccount,
  { volume, number, from, to }: Request,
  { volumes, services }: ReturnType<typeof companionsOf>,
): string {
  const title = titleOf(volume, number);
  if (volume.states.some(({ move }, index) => move && index !== number))
    throw new ControlError(
      "conflict",
      `${title} cannot move while another member does: try again afterwards`,
    );
  // A new move would give up the way back, which a volume needs if its companion stayed behind.
  if (volumes.some(({ states }) => states[number]?.move?.phase === "switched"))
    throw new ControlError(
      "conflict",
      `${title} is finishing a move: try again when its service has started`,
    );
  const sum = (amounts: number[]): number => amounts.reduce((a, b) => a + b, 0);
  const need = {
    ...noResources,
    cpus: sum(services.map(({ cpus }) => cpus)),
    memMiB: sum(services.map(({ memMiB }) => memMiB)),
    diskMiB: sum(volumes.map(localMiB)),
  };
  const judged = account
    .free()
    .filter(({ node }) => node !== from && node === (to ?? node))
    .sort((a, b) => b.free.diskMiB - a.free.diskMiB)
    .map((one) => {
      const reasons = [
        ...volumes.map((moved) => explainHome(moved, number, one)),
        ...services.map(({ constraints }) => explainNode(constraints, one)),
        explainShortage(one.free, need),
      ];
      return { node: one.node, rule: "volume", message: reasons.find(Boolean) ?? "" };
    });
  const fitting = judged.filter(({ message }) => message === "");
  const { standby } = readyStandby(registry, volume.states[number] ?? freshMember) ?? {};
  const best = fitting.find(({ node }) => node === standby?.node) ?? fitting[0];
  if (best) return best.node;
  const why =
    listRefusals(judged) || `no ${to === undefined ? "other node" : `node '${to}'`} takes tasks`;
  throw new ControlError(
    "conflict",
    `${title} cannot move (${why}): choose another of 'covey nodes', or make room`,
  );
}
