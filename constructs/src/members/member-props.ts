import type { Image } from "../image";
import type { ServiceProps } from "../service";
import type { Size } from "../size";
import type { DataVolumeProps } from "../volume";
import type { RenameProps } from "./renames";

/** The props that a `MemberSet` hands to its volume unchanged. */
export const volumeProps = ["form", "standby", "replaceAfter", "onDestroy", "deleteAfter"] as const;

/** The props that users give to every system whose members each keep their data in a volume. */
export interface MemberProps
  extends
    RenameProps,
    Pick<DataVolumeProps, (typeof volumeProps)[number]>,
    Pick<ServiceProps, "constraints" | "registryAuth" | "sharedWith" | "survives"> {
  /** How many members run, each on a node of its own. @default the system's */
  readonly members?: number;
  /** The size of each member's volume. @default the system's */
  readonly size?: Size;
  /** The members' image. @default the system's */
  readonly image?: string | Image;
  /** The processors of each member. @default the system's */
  readonly cpus?: number;
  /** The memory of each member. @default the system's */
  readonly memory?: Size;
  /** Makes the image's files read-only in each member. @default false */
  readonly readOnlyRoot?: boolean;
}
