import { given } from "../given";
import { type MemberProps, volumeProps } from "../members/member-props";
import type { DataVolumeProps } from "../volume";

export type { MemberProps };

export function volumePropsOf(
  props: MemberProps,
): Pick<DataVolumeProps, (typeof volumeProps)[number]> {
  return given(props, ...volumeProps);
}
