import type { RaisedProblem, VolumeMemberView, VolumeView } from "../../contract/index";
import { formatTime, jobsOf } from "../../contract/index";

type Found = Omit<RaisedProblem<"volume">, "kind" | "name">;

const nearlyFull = 0.9;

/** The standing problems of a volume and its members. */
export function volumeProblems(volume: VolumeView): RaisedProblem[] {
  const { spec, members, backupError } = volume;
  const found = members.flatMap((one) =>
    memberProblems(volume, one).map((problem): Found => {
      return members.length > 1 ? { ...problem, member: one.member } : problem;
    }),
  );
  found.push(...storageGone(volume));
  if (backupError !== undefined)
    found.push({
      cause: "backup-fails",
      severity: "error",
      message: `its backup failed: ${backupError}`,
    });
  else if (volume.isBackupOld) found.push(oldBackup(volume));
  if (volume.hasLogGap) found.push(logGap(volume));
  found.push(...drillProblems(volume));
  // No task waits for a volume that nobody declares.
  const mild = volume.declared ? {} : ({ severity: "warning" } as const);
  return found.map((problem) => ({ kind: "volume", name: spec.name, ...problem, ...mild }));
}

function storageGone({ missingStorage: storage }: VolumeView): Found[] {
  if (storage === undefined) return [];
  const message = `its storage '${storage}' is gone, so its tasks cannot read or write: put the storage back into the program, under that name or with 'renamedFrom'`;
  return [{ cause: "storage-gone", severity: "error", message }];
}

function oldBackup({ spec, lastBackupMs }: VolumeView): Found {
  const state =
    lastBackupMs === undefined
      ? "it has no backup"
      : `its last backup is from ${formatTime(lastBackupMs)}`;
  const message = `${state}, although two more were due: 'covey why ${jobsOf(spec.name).backup}' says why`;
  return { cause: "backup-old", severity: "warning", message };
}

function logGap({ spec: { name } }: VolumeView): Found {
  const message = `its last backup is stored, but no member had the whole log since the one before, so no restore reaches a part of the time between them: 'covey volumes backups ${name}' lists the covered periods`;
  return { cause: "log-gap", severity: "warning", message };
}

function drillProblems({ drill = {} }: VolumeView): Found[] {
  const { failure, isOverdue, dueMs = 0, doing, postponed = doing ?? "it has not begun" } = drill;
  if (failure !== undefined)
    return [{ cause: "drill-fails", severity: "error", message: `its drill failed: ${failure}` }];
  const message = `its drill has been due since ${formatTime(dueMs)}: ${postponed}`;
  return isOverdue ? [{ cause: "drill-overdue", severity: "warning", message }] : [];
}

function otherData(name: string, { oldCopies }: VolumeMemberView): Found[] {
  const { id, node } = oldCopies.find(({ foreign, doomed }) => foreign && !doomed) ?? {};
  if (id === undefined) return [];
  const message = `it has started without the data that node ${node ?? ""} has brought back: use that by 'covey volumes restore ${name} --copy ${id}', or delete it by 'covey volumes rm ${name} --copy ${id}'`;
  return [{ cause: "other-data", severity: "error", message }];
}

function standbyProblems({ standby, takeover }: VolumeMemberView): Found[] {
  const { isOld, copy, failure = "its updates do not end" } = standby ?? {};
  const state = copy
    ? `its standby copy on node ${copy.node} is from ${formatTime(copy.atMs)}`
    : "its standby copy is not complete";
  const found: Found[] = [];
  if (isOld)
    found.push({ cause: "standby-old", severity: "warning", message: `${state}: ${failure}` });
  if (takeover?.newerData)
    found.push({ cause: "newer-data", severity: "warning", message: takeover.newerData });
  return found;
}

function memberProblems({ spec, doomed }: VolumeView, member: VolumeMemberView): Found[] {
  const { state, summary, problem, full, usedMiB = 0 } = member;
  const found = otherData(spec.name, member);
  if (state === "lost" || state === "unreachable")
    return doomed ? [] : [{ cause: state, severity: "error", message: summary }, ...found];
  found.push(...standbyProblems(member));
  if (problem !== undefined) found.push({ cause: "stuck", severity: "error", message: problem });
  if (full !== undefined) found.push({ cause: "full", severity: "error", message: full });
  else if (usedMiB >= spec.sizeMiB * nearlyFull)
    found.push({
      cause: "nearly-full",
      severity: "warning",
      message: `it uses ${usedMiB} of ${spec.sizeMiB} MiB: give it a larger size`,
    });
  return found;
}
