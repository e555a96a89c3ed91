/** Knows which props of services and jobs name other things by a text. */
import type { JobProps } from "./job";
import { whenKnown } from "./late";
import { Load } from "./scale";
import type { ServiceProps } from "./service";

export interface Reference {
  readonly prop: string;
  readonly kind: "service" | "job" | "volume";
  /** As the user wrote it. */
  readonly name: string;
}

type Naming = Pick<ServiceProps, "links" | "volumes" | "beforeUpdate" | "near" | "scale"> &
  Pick<JobProps, "after">;

/** A copy in which `wholeName` has replaced each such text. Objects stay as they are. */
export function withWholeNames<P extends Naming>(
  props: P,
  wholeName: (reference: Reference) => string,
): P {
  const { links, volumes, beforeUpdate, near, scale, after } = props;
  const of =
    (prop: string, kind: Reference["kind"]) =>
    <T>(name: T | string): T | string =>
      typeof name === "string" ? wholeName({ prop, kind, name }) : name;
  const [linked, mounted] = [of("links", "service"), of("volumes", "volume")];
  return {
    ...props,
    ...(links && {
      links: whenKnown(links, (known) =>
        Object.fromEntries(Object.entries(known).map(([host, to]) => [host, linked(to)])),
      ),
    }),
    ...(volumes && {
      volumes: whenKnown(volumes, (known) =>
        known.map((mount) => whenKnown(mount, (one) => ({ ...one, volume: mounted(one.volume) }))),
      ),
    }),
    ...(after && { after: whenKnown(after, (known) => known.map(of("after", "job"))) }),
    ...(beforeUpdate && { beforeUpdate: of("beforeUpdate", "job")(beforeUpdate) }),
    ...(near && { near: of("near", "volume")(near) }),
    ...(scale?.on instanceof Load && {
      scale: { ...scale, on: scale.on.resolved(of("scale.on", "service")) },
    }),
  };
}
