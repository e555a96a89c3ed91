import type { InputOf, StoredOf } from "../definition/field";
import { choice, command, flag, list, map, object, text, whole } from "../definition/field";
import { jobFields, jobLimits } from "../job";
import { serviceFields } from "../service";
import { taskLimits } from "../task/limits";
import { membersMax, volumePattern } from "./mount";

/** The framework that keeps volumes, and the role for which their disk is reserved. */
export const volumesRole = "volumes";

export const volumeForms = ["directory", "image", "btrfs"] as const;
export type VolumeForm = (typeof volumeForms)[number];

const snapshotsMax = 50;
const longest = jobLimits.longestMs;

export const backupPattern = {
  regex: /^(latest|[0-9a-f]{8,64})$/,
  rule: "'latest', or the id of a snapshot in restic",
} as const;

/** A moment as people type it, and as PostgreSQL and `date` print it. It must name its zone. */
export const zonedTimePattern = {
  regex:
    /^(\d{4}-\d\d-\d\d)[Tt ](\d\d:\d\d)(?:(:\d\d)(?:\.(\d{1,9}))?)? ?(?:[Zz]|UTC|GMT|([+-])(\d\d)(?::?([0-5]\d))?)$/,
  rule: "a time with its zone, such as 2027-01-05T14:03:00Z or '2027-01-05 15:03:00+01:00'",
} as const;

export const dockerVolumePattern = {
  regex: /^[A-Za-z0-9][A-Za-z0-9_.-]{1,127}$/,
  rule: "the name of a Docker volume",
} as const;

export const repositoryFields = {
  repository: text({
    max: 1024,
    pattern: {
      regex: /^(?!.*\/\/[^/]*:[^/]*@)(?!.*\/\.\.(\/|$))(\/|(s3|sftp|rest):)[^\0\n]+$/,
      rule: "an absolute path, sftp:USER@HOST:PATH, s3:HOST/BUCKET or rest:URL, without a password",
    },
    says: "A restic repository: a folder that exists on the nodes, `sftp:USER@HOST:PATH`, `s3:HOST/BUCKET` or `rest:URL`.",
  }),
  image: text({
    default: "restic/restic:0.18.1",
    min: 1,
    max: 512,
    says: "An image with `ssh`, the tools of BusyBox and restic 0.14 or later. Sparse files need 0.15.",
  }),
  memMiB: whole({ ...jobFields.memMiB, default: 512, says: "Memory for restic." }),
} as const;

/** They go into the secrets of the volume's jobs. No answer shows them. */
export const credentialFields = {
  password: text({
    min: 1,
    max: 1024,
    sensitive: true,
    says: "Encrypts the repository. Keep it outside the cluster: no backup can be read without it.",
  }),
  credentials: map({
    optional: true,
    sensitive: true,
    keys: { regex: /^[A-Z][A-Z0-9_]{0,63}$/, rule: "a variable's name in capitals" },
    of: text({ maxBytes: 8192 }),
    max: 12,
    says: "Variables for restic, such as `AWS_ACCESS_KEY_ID`. SFTP needs `SSH_KEY` and `SSH_KNOWN_HOSTS`.",
  }),
} as const;

export const hookFields = {
  check: command({
    optional: true,
    max: taskLimits.commandWords,
    says: "Runs in the task that uses the volume, before and after a backup's snapshot. A member is backed up only if its task is ready and this command exits with 0 within a minute.",
  }),
  before: command({
    optional: true,
    max: taskLimits.commandWords,
    says: "Runs in the task that uses the volume before each snapshot, such as a database's dump. If it fails, so does the backup.",
  }),
  after: command({
    optional: true,
    max: taskLimits.commandWords,
    says: "Runs there after the snapshot, even a failed one, and before the upload.",
  }),
} as const;

export const scheduleFields = {
  schedule: text({
    default: "@daily",
    min: 1,
    max: 256,
    says: "When a backup is made, written as a job's schedule.",
  }),
  timeZone: jobFields.timeZone,
  keep: whole({ default: 28, min: 1, max: 10_000, says: "How many backups are kept." }),
} as const;

export const drillDefaults = { timeoutMs: 6 * 3_600_000 } as const;

const drillFields = {
  schedule: text({
    default: "@weekly",
    min: 1,
    max: 256,
    says: "When a drill is due, written as a job's schedule. The first is due after the first backup.",
  }),
  timeZone: jobFields.timeZone,
  command: command({
    optional: true,
    max: taskLimits.commandWords,
    says: "Checks the restored copy, in a container like those of the volume's service, but without a network. The drill fails unless it exits with 0.",
  }),
  timeoutMs: whole({
    default: drillDefaults.timeoutMs,
    min: 1000,
    max: longest,
    says: "The drill fails if the restore or a check runs longer.",
  }),
} as const;

const subfolder = text({
  optional: true,
  pattern: { regex: /^[a-z0-9][a-z0-9-]{0,127}$/, rule: "1 to 128 of a-z, 0-9 and '-'" },
  since: "0.6.0",
  withoutIt: "its jobs name the whole address",
  says: "The repository is in this folder below `repository`, which the first backup makes. On the second level of a REST server it is beside it, after a hyphen.",
});

const backupFields = {
  ...repositoryFields,
  subfolder,
  ...hookFields,
  ...scheduleFields,
  pointInTime: flag({
    optional: true,
    unless: false,
    says: "The volume's program archives its log in the folder `archive`, so a restore can go to any time between two backups. `addPostgres` sets it.",
  }),
  drill: object({
    optional: true,
    fields: drillFields,
    says: "Regularly restores the newest backup into a second copy, checks that copy, and discards it.",
  }),
} as const;

const restoreFields = {
  ...repositoryFields,
  subfolder,
  volume: text({
    optional: true,
    pattern: volumePattern,
    says: "The volume that was backed up. Default: this one's name.",
  }),
  backup: text({ default: "latest", pattern: backupPattern, says: "Which of its backups." }),
  time: text({
    optional: true,
    pattern: zonedTimePattern,
    says: "In place of `backup`: the data as it was at this time. The backups must have been made with `pointInTime`.",
  }),
} as const;

const refreshFields = {
  ...repositoryFields,
  subfolder,
  volume: restoreFields.volume,
  scrub: command({
    optional: true,
    max: taskLimits.commandWords,
    says: "Changes the restored copy before any other task gets it, in a container like those of the volume's service, but without a network. The refresh fails unless it exits with 0.",
  }),
  withoutScrub: flag({
    optional: true,
    unless: false,
    says: "In place of `scrub`: the volume's tasks may see the original data.",
  }),
} as const;

/** A named piece of storage that outlives the tasks which mount it. */
export const volumeFields = {
  name: text({
    pattern: volumePattern,
    says: "Services and jobs mount it by this name.",
  }),
  scope: serviceFields.scope,
  sharedWith: serviceFields.sharedWith,
  survives: serviceFields.survives,
  sizeMiB: whole({
    attribute: "size_mib",
    min: 16,
    max: 16 * 1024 * 1024,
    says: "Reserved on its node, for each member. It can grow, but not shrink.",
  }),
  storage: text({
    optional: true,
    pattern: serviceFields.name.pattern,
    says: "The service that connects the nodes to a shared storage such as Ceph. The data is stored there, and follows its tasks to any node. A change applies from the next move. Default: a node's own disk.",
  }),
  form: choice({
    words: ["auto", ...volumeForms],
    default: "auto",
    says: "`image` and `btrfs` enforce the size, `directory` does not. `auto` takes the first that the node can do of `btrfs`, `image` and `directory`, but on an SSH host a new volume never becomes a directory by itself. A change applies from the next move.",
  }),
  access: choice({
    words: ["single", "shared", "read_only"],
    default: "single",
    says: "`single`: one task at a time. `shared`: several tasks, all on its node unless it has a `storage`. `read_only`: the same, and none writes.",
  }),
  members: whole({
    default: 1,
    min: 1,
    max: membersMax,
    says: "Numbered volumes on different nodes, one for each instance. Only for programs that replicate their data, because a lost member starts empty.",
  }),
  names: flag({
    optional: true,
    unless: false,
    says: "`NAME--at-0.service.consul` answers with the node that holds member 0, and so on. It also answers while no task runs there, and while that node is dead. Default: false.",
  }),
  essential: flag({
    optional: true,
    says: "Whether its program cannot work without any one member. `covey status` then names their nodes. Default: true if it has one member.",
  }),
  replaceAfterMs: whole({
    default: 600_000,
    min: 1000,
    max: longest,
    says: "A member whose node is unavailable for this long gets a new volume elsewhere, if most members are healthy.",
  }),
  constraints: list({
    ...serviceFields.constraints,
    says: "Which nodes may hold it. Among them its first task decides.",
  }),
  adopt: text({
    optional: true,
    pattern: dockerVolumePattern,
    says: "A new volume takes over this Docker volume of the cluster, or with `storage` this subvolume, without copying it.",
  }),
  renamedFrom: text({
    optional: true,
    pattern: volumePattern,
    says: "The volume takes over the data of the volume with this name, even of a destroyed one whose data is still there. Nothing is copied.",
  }),
  owner: text({
    optional: true,
    pattern: {
      regex: /^[1-3]?\d{1,9}(:[1-3]?\d{1,9})?$/,
      rule: "a user's number, or UID:GID, such as '999:999'",
    },
    says: "`UID` or `UID:GID`. A new volume's folder belongs to this user, with the mode 755. Default: to the agent's user, with the mode 777. Filled and imported files get this owner, too. Existing data keeps its owner.",
  }),
  snapshots: object({
    optional: true,
    fields: {
      everyMs: whole({ min: 60_000, max: longest, says: "Time from one snapshot to the next." }),
      keep: whole({ min: 1, max: snapshotsMax, says: "How many are kept." }),
    },
    says: "Regular snapshots on the volume's own node. They undo mistakes, but are lost with the node.",
  }),
  standby: flag({
    optional: true,
    since: "0.6.0",
    says: "Keeps a copy on a second node, which becomes the volume when its own node is declared gone. A volume with several members or a `storage` has none. Default: true.",
  }),
  standbyEveryMs: whole({
    optional: true,
    min: 1000,
    max: longest,
    since: "0.6.0",
    says: "Time from one update of the standby copy to the next. It grows if an update pauses the volume's tasks for over 0.2 s. Default: 30 s.",
  }),
  backup: object({
    optional: true,
    fields: backupFields,
    says: "Regular backups by restic, as the job `backup-NAME`.",
  }),
  restoreFrom: object({
    optional: true,
    fields: restoreFields,
    says: "A new volume starts with this backup, which may come from another cluster.",
  }),
  refreshFrom: object({
    optional: true,
    fields: refreshFields,
    since: "0.6.0",
    says: "`covey volumes refresh` replaces its data with the newest backup of this other volume, which may be in another cluster. A deploy copies nothing.",
  }),
  onNodeGone: choice({
    words: ["wait", "restore"],
    default: "wait",
    says: "`restore`: when its node is declared gone, a volume without a standby copy starts elsewhere with its newest backup.",
  }),
  onDestroy: choice({
    words: ["keep", "delete"],
    default: "keep",
    says: "`keep`: the data stays on its node, and a volume of the same name finds it again.",
  }),
  deleteAfterMs: whole({
    default: 3_600_000,
    min: 0,
    max: longest,
    says: "How long deleted data stays, so that a mistake can be undone by declaring the volume again.",
  }),
} as const;

export type VolumeSpec = StoredOf<typeof volumeFields>;
export type Drill = StoredOf<typeof drillFields>;
export type Hooks = StoredOf<typeof hookFields>;

/** The fields as the API takes them: with their secrets. */
export const volumeInputFields = {
  ...volumeFields,
  backup: object({
    ...volumeFields.backup,
    fields: { ...backupFields, ...credentialFields, notify: jobFields.notify },
  }),
  restoreFrom: object({
    ...volumeFields.restoreFrom,
    fields: { ...restoreFields, ...credentialFields },
  }),
  refreshFrom: object({
    ...volumeFields.refreshFrom,
    fields: { ...refreshFields, ...credentialFields },
  }),
} as const;

export const fillingOffered = "offered";

/** The provider sends this in place of `fillFrom`, which is a path on the machine that deploys. */
export const fillingField = text({
  optional: true,
  max: 256,
  says: `An image of the cluster whose only layer is an archive of the volume's first files. With \`${fillingOffered}\`, the answer is 404 and nothing is stored if the volume needs such an image.`,
});

export type VolumeInput = InputOf<typeof volumeInputFields>;

/** `restore` reads the volume's own backups, `seed` those of `restoreFrom`, `refresh` those of `refreshFrom`. */
export function jobsOf(volume: string): Record<"backup" | "restore" | "seed" | "refresh", string> {
  return {
    backup: `backup-${volume}`,
    restore: `restore-${volume}`,
    seed: `seed-${volume}`,
    refresh: `refresh-${volume}`,
  };
}

/** restic's REST server has only two levels of folders, so a repository on the second gets a neighbour. */
export function below(repository: string, subfolder: string): string {
  const top = repository.replace(/\/+$/, "");
  return top + (/^rest:\w+:\/\/[^/]+\/[^/]+\/./.test(top) ? "-" : "/") + subfolder;
}

/** The label in DNS of a member of a volume with `names`. */
export function memberName(volume: string, member: number): string {
  return `${volume}--at-${member}`;
}

/** Tells the jobs of a volume from a user's own with such a name. It holds the volume's name. */
export const ownerVariable = "COVEY_VOLUME";
