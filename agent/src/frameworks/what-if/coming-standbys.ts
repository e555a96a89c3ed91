/** A new volume gets its standby copy some time after the deploy. The promise counts on that copy. */
import type { StandbyView } from "../../contract/index";
import type { Volume } from "../../model/volume/record";
import { explainNode } from "../kit/constraints";
import type { Candidate } from "../kit/placement";
import { lastingExemptionOf } from "../kit/standby-exemption";
import type { Snapshot } from "./snapshot";
import type { Survey } from "./survey";

export function withComingStandbys(
  snapshot: Snapshot,
  { mounters }: Survey,
  rooms: readonly Candidate[],
): Map<string, StandbyView> {
  const { volumes, atMs } = snapshot;
  const wanting = [...volumes.values()].filter(wantsStandby);
  const standbys = new Map(
    wanting.flatMap((volume) => {
      const view = lastingOf(volume, snapshot);
      return view ? [[volume.name, view] as const] : [];
    }),
  );
  const roomiest = rooms.toSorted((a, b) => b.free.memMiB - a.free.memMiB);
  for (const volume of wanting.filter(({ name }) => !standbys.has(name))) {
    const users = mounters.get(volume.name) ?? [];
    // Volumes that are mounted together have their copies on one node.
    const beside = users
      .flatMap((spec) => spec.volumes ?? [])
      .map((mount) => standbys.get(mount.volume)?.copy?.node);
    const fit = roomiest.filter(
      (room) => takes(room, volume) && users.every((one) => !explainNode(one.constraints, room)),
    );
    const { node } = fit.find((room) => beside.includes(room.node)) ?? fit[0] ?? {};
    const coming = node === undefined ? { reason: noNode } : { copy: { id: "", node, atMs } };
    standbys.set(volume.name, { everyMs: 0, ...coming });
  }
  return standbys;
}

const noNode = "no other node can take a standby copy";

function homeOf({ states }: Volume): string | undefined {
  return states[0]?.copy?.node;
}

function wantsStandby(volume: Volume): boolean {
  return lastingExemptionOf(volume) === undefined && homeOf(volume) !== undefined;
}

/** The present copy if it stays, or the present failure to make one. */
function lastingOf(volume: Volume, { standbys, nodes }: Snapshot): StandbyView | undefined {
  const view = standbys.get(volume.name);
  const node = view?.copy?.node;
  if (node === undefined) return view?.failure === undefined ? undefined : view;
  return node !== homeOf(volume) && nodes.includes(node) ? view : undefined;
}

function takes(room: Candidate, volume: Volume): boolean {
  if (room.node === homeOf(volume) || room.free.diskMiB < volume.sizeMiB) return false;
  return explainNode(volume.constraints, room) === undefined;
}
