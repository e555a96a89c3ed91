/** Lists the things that a definition names, and the resources that it reserves. */
import { ownImageName } from "../image/reference";
import type { JobSpec } from "../job";
import type { ServiceSpec } from "../service";
import type { RoleAmounts } from "../sharing/role";
import type { VolumeSpec } from "../volume/volume";

export type Declared =
  | { readonly kind: "service"; readonly spec: ServiceSpec }
  | { readonly kind: "job"; readonly spec: JobSpec }
  | { readonly kind: "volume"; readonly spec: VolumeSpec };

/** A definition names another thing. */
export interface Reference {
  readonly prop: string;
  readonly kind: Declared["kind"] | "image";
  /** The target of a link may be a further name in DNS, such as `db--primary`. */
  readonly name: string;
}

/** The fields of services, jobs and volumes that name something. A plan may know only some. */
export interface Naming {
  readonly image?: string | undefined;
  readonly volumes?: readonly { readonly volume: string }[] | undefined;
  readonly links?: Readonly<Record<string, string>> | undefined;
  readonly near?: string | undefined;
  readonly beforeUpdate?: string | undefined;
  readonly after?: readonly string[] | undefined;
  readonly scale?:
    { readonly on?: { readonly service?: string | undefined } | undefined } | undefined;
  readonly renamedFrom?: string | undefined;
  readonly restoreFrom?: { readonly volume?: string | undefined } | undefined;
  readonly refreshFrom?: { readonly volume?: string | undefined } | undefined;
  readonly filling?: string | undefined;
}

export function referencesOf(spec: Naming): Reference[] {
  const { volumes = [], links = {}, after = [], image = "", filling = "" } = spec;
  const named: [string, Reference["kind"], ...(string | undefined)[]][] = [
    ["volumes", "volume", ...volumes.map(({ volume }) => volume)],
    ["links", "service", ...Object.values(links)],
    ["image", "image", ownImageName(image)],
    ["near", "volume", spec.near],
    ["beforeUpdate", "job", spec.beforeUpdate],
    ["after", "job", ...after],
    ["scale", "service", spec.scale?.on?.service],
    ["renamedFrom", "volume", spec.renamedFrom],
    ["restoreFrom", "volume", spec.restoreFrom?.volume],
    ["refreshFrom", "volume", spec.refreshFrom?.volume],
    ["fillFrom", "image", ownImageName(filling)],
  ];
  return named.flatMap(([prop, kind, ...names]) =>
    names.flatMap((name) => (name === undefined ? [] : { prop, kind, name })),
  );
}

/** The role whose rights apply to things of this kind. */
export function roleOfKind(kind: Reference["kind"]): string {
  return `${kind}s`;
}

/** The most that it reserves, apart from the extra instances of an update and from one-offs. */
export function reservedBy({ kind, spec }: Declared, nodes: number): RoleAmounts {
  if (kind === "volume") return { diskMiB: spec.sizeMiB * spec.members };
  const own = kind === "job" ? (spec.parallel ?? 1) : (spec.scale?.max ?? spec.instances);
  const tasks = spec.everywhere ? nodes : own;
  return { cpus: tasks * spec.cpus, memMiB: tasks * spec.memMiB, gpus: tasks * (spec.gpus ?? 0) };
}
