import type { VolumeMount } from "../model/volume/mount";
import { below, type VolumeInput, zonedTimePattern } from "../model/volume/volume";
import { readZonedTime } from "../lib/calendar/zoned-time";
import { scheduleProblem } from "../lib/calendar/schedule";
import { isFilter } from "./everywhere";
import { type RuleProblem, within } from "./rule";

type Place = Pick<NonNullable<VolumeInput["backup"]>, "repository" | "subfolder" | "credentials">;

function problemIf(isWrong: unknown, field: string, message: string): RuleProblem[] {
  return isWrong ? [{ path: [field], message }] : [];
}

/** Contradictions in a volume. The plan and the API both check them. */
export function volumeProblems(volume: VolumeInput): RuleProblem[] {
  const { members = 1, adopt, restoreFrom, backup, onNodeGone, constraints = [] } = volume;
  const restores = onNodeGone === "restore";
  return [
    ...problemIf(
      members > 1 && [adopt, restores].some(Boolean),
      "members",
      "members get their data from each other: adopt with one member and add the others afterwards, and leave a gone node to the other members",
    ),
    ...problemIf(
      volume.storage && members > 1,
      "storage",
      "keeps copies itself, and so do members: leave out one of the two",
    ),
    ...standbyProblems(volume),
    ...problemIf(adopt && restoreFrom, "adopt", "contradicts a restore: leave out one of the two"),
    ...problemIf(
      volume.renamedFrom === volume.name,
      "renamedFrom",
      "must be another name than its own",
    ),
    ...problemIf(
      restores && !backup,
      "backup",
      "is needed to restore the volume when its node is gone",
    ),
    ...problemIf(
      !constraints.every(isFilter),
      "constraints",
      "take only LIKE, UNLIKE, or CLUSTER with a value: spread members by the constraints of their service",
    ),
    ...within("backup", backupProblems(backup)),
    ...within("backup", retentionProblems(backup)),
    ...within("backup", within("drill", timeProblems(backup?.drill))),
    ...within("restoreFrom", sourceProblems(restoreFrom)),
    ...within("refreshFrom", refreshProblems(volume)),
  ];
}

function refreshProblems({ refreshFrom: source, backup }: VolumeInput): RuleProblem[] {
  const isOwn = source && backup && addressOf(source) === addressOf(backup);
  return [
    ...sftpProblems(source),
    ...problemIf(
      source && Boolean(source.scrub) === Boolean(source.withoutScrub),
      "scrub",
      "or withoutScrub must say whether the volume's tasks may see the original data: set exactly one of the two",
    ),
    ...problemIf(
      isOwn,
      "repository",
      "is the one into which this volume is backed up, but a refresh only reads another volume's: remove refreshFrom from the stage that has the original, or give this volume's backup another repository",
    ),
  ];
}

function addressOf({ repository, subfolder }: Place): string {
  return subfolder === undefined ? repository.replace(/\/+$/, "") : below(repository, subfolder);
}

function standbyProblems({ standby, standbyEveryMs }: VolumeInput): RuleProblem[] {
  return problemIf(
    standby === false && standbyEveryMs !== undefined,
    "standbyEveryMs",
    "contradicts 'standby: false': leave out one of the two",
  );
}

function retentionProblems(backup: VolumeInput["backup"]): RuleProblem[] {
  return problemIf(
    backup?.pointInTime && backup.keep === 1,
    "keep",
    "is 1, but a restore to a time needs the backup before that time and the one after it: keep 2 or more",
  );
}

function sourceProblems(source: VolumeInput["restoreFrom"]): RuleProblem[] {
  const { time, backup = "latest" } = source ?? {};
  return [
    ...sftpProblems(source),
    ...problemIf(
      time !== undefined && backup !== "latest",
      "time",
      `chooses the backup itself, but backup is '${backup}': leave out one of the two`,
    ),
    ...problemIf(
      time !== undefined && zonedTimePattern.regex.test(time) && !readZonedTime(time),
      "time",
      `is '${time ?? ""}', which the calendar does not have: correct its day, hour or zone`,
    ),
  ];
}

/** Settings that contradict `fillFrom`. */
export function fillProblems({
  members = 1,
  storage,
  adopt,
  restoreFrom,
}: VolumeInput): RuleProblem[] {
  const rivals = "contradicts fillFrom: leave out one of the two";
  return [
    ...problemIf(adopt, "adopt", rivals),
    ...problemIf(restoreFrom, "restoreFrom", rivals),
    ...problemIf(
      members > 1,
      "members",
      "fillFrom fills only one member: deploy one first, then remove fillFrom and add the others",
    ),
    ...problemIf(
      storage,
      "storage",
      "fillFrom fills only a node's disk: deploy without 'storage' first, then replace fillFrom by it and run 'covey volumes move'",
    ),
  ];
}

/** Contradictions in the `backup` of a volume or of the cluster. */
export function backupProblems(backup: VolumeInput["backup"]): RuleProblem[] {
  return [...sftpProblems(backup), ...timeProblems(backup)];
}

function timeProblems(
  times: Partial<Record<"schedule" | "timeZone", string | undefined>> | undefined,
): RuleProblem[] {
  const { schedule, timeZone } = times ?? {};
  const problem = schedule === undefined ? undefined : scheduleProblem({ schedule, timeZone });
  return problem ? [{ path: [problem.field], message: problem.message }] : [];
}

function sftpProblems(place: Place | undefined): RuleProblem[] {
  const { SSH_KEY: key, SSH_KNOWN_HOSTS: hosts } = place?.credentials ?? {};
  return problemIf(
    place?.repository.startsWith("sftp:") && !(key && hosts),
    "credentials",
    "SFTP needs SSH_KEY, a private key, and SSH_KNOWN_HOSTS, as 'ssh-keyscan HOST' prints it",
  );
}

/** Contradictions in the `volumes` of a service or job. */
export function mountProblems(task: {
  readonly volumes?: readonly VolumeMount[] | undefined;
  readonly everywhere?: boolean | undefined;
}): RuleProblem[] {
  const { volumes: mounts = [] } = task;
  const snapshots = mounts.filter(({ snapshot }) => snapshot);
  const mixed = mounts.find(
    ({ volume, snapshot }) => !snapshot && snapshots.some((one) => one.volume === volume),
  )?.volume;
  const filled = snapshots.find(({ copyFromImage }) => copyFromImage)?.volume;
  return [
    ...problemIf(
      mixed,
      "volumes",
      `'${mixed ?? ""}' is mounted with and without snapshot: set it on all mounts of that volume, or on none`,
    ),
    ...problemIf(
      filled,
      "volumes",
      `a snapshot of '${filled ?? ""}' cannot get the image's files: remove copyFromImage or snapshot`,
    ),
    ...problemIf(
      task.everywhere && mounts.length > 0,
      "volumes",
      "contradict everywhere, because instances with volumes have numbers: use instances, or container.volumes",
    ),
  ];
}
