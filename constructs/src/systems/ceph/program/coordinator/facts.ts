// The coordinator's view of a Ceph, and its orders.

/** The program's wish. A slot is a disk's name there: `NODE:DEVICE`, or `member N`. */
export interface Wanted {
  readonly monitors: readonly string[];
  readonly slots: readonly string[];
}

/** A monitor's container. `moved`: its data is from another address. */
export interface Monitor {
  readonly name: string;
  readonly state: "empty" | "joining" | "member" | "moved";
  readonly fsid?: string;
}

/** A disk, as its container sees it. `refused`: it holds something else, or cannot be read. */
export interface Disk {
  readonly slot: string;
  readonly address: string;
  readonly state: "empty" | "busy" | "osd" | "refused";
  readonly uuid?: string;
}

export interface Osd {
  readonly id: number;
  readonly uuid: string;
  /** undefined: somebody has added it by hand, so it is left alone. */
  readonly slot: string | undefined;
  readonly host: string;
  /** `IP:PORT`. */
  readonly endpoint: string;
  readonly isUp: boolean;
  readonly isIn: boolean;
  readonly bytes: number;
}

/** A manager or a metadata server. */
export interface Server {
  readonly kind: "mgr" | "mds";
  readonly name: string;
  readonly endpoint: string;
}

/** The word of a quorum of monitors. */
export interface Cluster {
  readonly fsid: string;
  readonly monitors: readonly string[];
  readonly quorum: readonly string[];
  readonly osds: readonly Osd[];
  readonly servers: readonly Server[];
  /** Ceph copies data, and makes progress. */
  readonly isCopying: boolean;
  readonly usedBytes: number;
}

export interface Observed {
  /** undefined: no quorum answers. */
  readonly cluster: Cluster | undefined;
  /** These two have only what answers. They are read after `cluster`, so they know every OSD in it. */
  readonly monitors: readonly Monitor[];
  readonly disks: readonly Disk[];
}

export type Order =
  | { readonly kind: "found" | "admit-monitor" | "retire-monitor"; readonly name: string }
  | { readonly kind: "admit-disk" | "clear-disk"; readonly disk: Disk }
  | { readonly kind: "down" | "out" | "in" | "purge"; readonly osd: Osd }
  | { readonly kind: "fail"; readonly server: Server };

export interface Decision {
  readonly orders: readonly Order[];
  /** Why a change cannot go on without a person. */
  readonly obstacles: readonly string[];
}
