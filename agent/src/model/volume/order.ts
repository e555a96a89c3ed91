/** The master's orders to the node that holds a copy. Every order may be repeated. */
import type { StoredOf } from "../definition/field";
import { choice, flag, list, object, text } from "../definition/field";
import { type Claim, claimFields, count } from "./record";
import type { Shortage } from "./shortage";
import { standbyFields, type StandbyOrder, type StandbyReport } from "./standby";
import { hookFields, type Hooks, volumeForms, type VolumeSpec } from "./volume";

/** The record that a node keeps beside the data of a copy. */
export const localFields = {
  id: text({}),
  volume: text({}),
  uid: text({}),
  member: count,
  mark: text({}),
  form: choice({ words: volumeForms }),
  sizeMiB: count,
  /** The data is in this Docker volume. */
  adopted: text({ optional: true }),
  /** The data is on the shared storage of this service, which calls it `handle`. */
  storage: text({ optional: true }),
  handle: text({ optional: true }),
  /** The mount that the master has stored. Tasks get no other, unless the copy is `partial`. */
  client: text({ optional: true }),
  /** The highest that an order has named. */
  epoch: count,
  /** partial: it is being filled. sealed: another copy takes its place. */
  role: choice({ words: ["partial", "current", "sealed"] }),
  claims: list({ default: [], max: Infinity, of: object({ fields: claimFields }) }),
  readOnly: flag({ optional: true, unless: false }),
  hooks: object({ default: {}, fields: hookFields }),
  /** The last pass of its move has ended. */
  pulled: flag({ optional: true, unless: false }),
  /** The last pass has found the copy equal to its source. Agents before 0.3.0 did not. */
  compared: flag({ optional: true, unless: false }),
  /** It follows another copy, and no task gets it until `hold` ends that. */
  standby: object({ optional: true, fields: standbyFields }),
  /** Containers that are paused for a snapshot. An agent that starts lets them go on. */
  paused: list({ default: [], max: Infinity, of: text({}) }),
} as const;

export type LocalCopy = StoredOf<typeof localFields>;

export interface MakeOrder extends Pick<
  LocalCopy,
  "volume" | "uid" | "member" | "sizeMiB" | "adopted" | "storage"
> {
  readonly kind: "make";
  readonly form: VolumeSpec["form"];
  /** The volume has lived in a directory so far, so `auto` may choose one on any node. */
  readonly wasDirectory?: true | undefined;
  readonly owner?: string | undefined;
  /** For a volume's first data: the storage refuses if it has other copies of that name than these. */
  readonly known?: readonly string[] | undefined;
  /** The copy counts as made only when it has these files, and they are compared. */
  readonly archive?: ArchiveSource | undefined;
  /** Tasks mount only these parts of the volume, so the archive must have one of them. */
  readonly subpaths?: readonly string[] | undefined;
  /** The volume's program finds its data only if the archive has this file. */
  readonly layout?: Layout | undefined;
  /** The node refuses unless its disk has room for the whole size, whatever the form. */
  readonly needsRoom?: boolean | undefined;
  readonly isStandby?: boolean | undefined;
}

export interface Layout {
  /** From the volume's top. */
  readonly file: string;
  /** The refusal gives this advice if the archive lacks the file. */
  readonly advice: string;
}

/** Where a node gets the archive that fills a new copy. */
export type ArchiveSource =
  | { readonly kind: "blob"; readonly digest: string }
  /** The master passes on the pieces of an import. */
  | { readonly kind: "upload"; readonly key: string }
  /** The source node sends the files that it offers under this key. */
  | { readonly kind: "node"; readonly key: string; readonly node: string };

/** Mounts a copy of a shared storage anew. The node may have no record of it yet. */
export interface AttachOrder extends Pick<
  LocalCopy,
  "volume" | "uid" | "member" | "storage" | "handle"
> {
  readonly kind: "attach";
}

/** Ends the node's mount of a shared storage, once the containers that have it have ended. */
export interface DetachOrder {
  readonly kind: "detach";
  /** Fails unless all that was written has reached the storage. */
  readonly flush: boolean;
  /** The node keeps its record, by which a new cluster finds the data. */
  readonly keep: boolean;
}

/** Says which tasks may mount the copy. */
export interface HoldOrder {
  readonly kind: "hold";
  readonly role: LocalCopy["role"];
  readonly claims: readonly Claim[];
  readonly readOnly?: boolean;
  readonly hooks?: Hooks;
  /** With `pointInTime`: this task has stored the last backup, and has read it from this copy. */
  readonly backedUpBy?: string | undefined;
  readonly client?: string | undefined;
  /** Unmount it as soon as the tasks in `claims` have ended. */
  readonly close?: boolean;
  /** The volume was renamed. The copy takes this name as soon as no task has it under its old one. */
  readonly volume?: string | undefined;
  /** The copy may have come from other data, and belongs to this volume from now on. */
  readonly uid?: string | undefined;
}

/** The data of a copy, or of one of its snapshots. */
export interface DataSource {
  readonly node: string;
  readonly copy: string;
  readonly mark: string;
  readonly snapshot?: string | undefined;
}

export type CopyOrder =
  | MakeOrder
  | HoldOrder
  | AttachOrder
  | DetachOrder
  /** Any node can ask the storage to lock out a mount. */
  | { readonly kind: "fence"; readonly storage: string; readonly client: string }
  | { readonly kind: "grow"; readonly sizeMiB: number; readonly isIdle: boolean }
  /** `last`: the source does not change any more. */
  | { readonly kind: "pull"; readonly from: DataSource; readonly last: boolean }
  | { readonly kind: "snapshot" | "drop-snapshot"; readonly snapshot: string }
  | { readonly kind: "remove"; readonly storage?: string | undefined };

export interface Addressed {
  readonly copy: string;
  readonly mark: string | undefined;
  readonly epoch: number;
}

export type VolumeOrder =
  | (CopyOrder & Addressed)
  | StandbyOrder
  /** Asks for the node's copies of one volume or of all, and whether it has this Docker volume. */
  | {
      readonly kind: "find";
      readonly volume: string | undefined;
      readonly adopt?: string | undefined;
    };

export interface CopyReport {
  readonly kind: "done";
  /** undefined: it is removed. */
  readonly copy?: LocalCopy | undefined;
  /** After `hold`: tasks whose containers mount it, as the engine says. */
  readonly users?: readonly string[];
  /** After `attach` and `hold`: the node's mount of a shared storage, if that works. */
  readonly client?: string | undefined;
  readonly usedMiB?: number | undefined;
  readonly shortage?: Shortage | undefined;
}

export interface FoundCopies {
  readonly copies: readonly LocalCopy[];
  readonly adoptable: boolean;
  /** Ids of copies that this installation has had, and does not find. undefined: it cannot tell. */
  readonly hidden?: readonly string[] | undefined;
  /** The folder on the node that has a folder for each copy. */
  readonly root?: string | undefined;
}

export type VolumeAnswer =
  | CopyReport
  | StandbyReport
  | ({ readonly kind: "found" } & FoundCopies)
  /** The work goes on. The same order asks for its result. */
  | { readonly kind: "working" }
  | { readonly kind: "failed"; readonly message: string };

/**
 * Whether the node must mount a copy on a shared storage before it uses it. `client` is its present
 * mount. The node mounts by itself only a copy that is being filled, because the master must know
 * any other mount first. Throws if the mount is not the one that the master knows.
 */
export function needsMount(copy: LocalCopy, client: string | undefined): boolean {
  if (copy.role === "partial") return client === undefined;
  if (client !== undefined && client === copy.client) return false;
  throw new Error(`its mount of storage '${copy.storage ?? ""}' has failed`);
}
