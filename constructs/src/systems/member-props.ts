import { given } from "../given";
import type { ServiceProps } from "../service";
import type { DataVolumeProps } from "../volume";

const ofVolume = ["form", "replaceAfter", "onDestroy", "deleteAfter"] as const;

type VolumeProps = Pick<DataVolumeProps, (typeof ofVolume)[number]>;

/** The props of every system whose members each keep their data in a volume. */
export interface MemberProps
  extends VolumeProps, Pick<ServiceProps, "constraints" | "registryAuth"> {
  /** The processors of each member. @default 1 */
  readonly cpus?: number;
}

/** The props that a system hands to its volume unchanged. */
export function volumePropsOf(props: MemberProps): VolumeProps {
  return given(props, ...ofVolume);
}
