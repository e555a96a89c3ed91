import type { StoredOf } from "../definition/field";
import { flag, text, whole } from "../definition/field";
import { containerPatterns } from "../task/container";

/** Short enough for the names of its jobs, such as `restore-NAME`. */
export const volumePattern = {
  regex: /^[a-z]([a-z0-9-]{0,48}[a-z0-9])?$/,
  rule: "1 to 50 of a-z, 0-9 and '-', starting with a letter, not ending with '-'",
} as const;

export const membersMax = 32;

/** How a task uses a volume. */
export const mountFields = {
  volume: text({ wire: 1, pattern: volumePattern, says: "The name of a `covey_volume`." }),
  target: text({ wire: 2, pattern: containerPatterns.target, says: "The path in the container." }),
  readOnly: flag({
    wire: 3,
    optional: true,
    unless: false,
    says: "The container can only read it.",
  }),
  snapshot: flag({
    wire: 4,
    optional: true,
    unless: false,
    says: "The container reads a snapshot that is taken for it, while another task may use the volume.",
  }),
  /** Which member of the volume the task uses. Its scheduler sets it. */
  member: whole({ wire: 5, internal: true, optional: true, min: 0, max: membersMax }),
  subpath: text({
    wire: 6,
    optional: true,
    pattern: {
      regex: /^(?!\/|([^\0]*\/)?\.\.(\/|$))[^\0\n]{1,1024}$/,
      rule: "a path within the volume, such as 'a/b', without '..' and without a leading '/'",
    },
    says: "Mounts only this folder or file of the volume. If it is missing, it becomes an empty folder.",
  }),
  copyFromImage: flag({
    wire: 7,
    optional: true,
    unless: false,
    says: "An empty volume or subpath first gets the image's files at `target`, with their owners and modes.",
  }),
} as const;

export type VolumeMount = StoredOf<typeof mountFields>;

/** The first mount of each volume. All mounts of a volume agree in `member` and `snapshot`. */
export function oncePerVolume(mounts: readonly VolumeMount[] = []): VolumeMount[] {
  return mounts.filter((mount) => mounts.find(({ volume }) => volume === mount.volume) === mount);
}

/** The task's first mount of this member of a volume. undefined: it has none. */
export function mountOf(
  task: { readonly volumes?: readonly VolumeMount[] | undefined },
  volume: string,
  member: number,
): VolumeMount | undefined {
  return task.volumes?.find((one) => one.volume === volume && one.member === member);
}
