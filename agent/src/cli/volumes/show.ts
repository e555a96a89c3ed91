import { jobsOf, type VolumeMemberView, type VolumeView } from "../../contract/index";
import { scopeColumn } from "../scopes";
import { cell, table } from "../table";
import { formatRelative } from "../../contract/text/durations";
import { standbyCell, standbyLines } from "../../contract/text/standby";
import { drillLines } from "./drills";

export function nameOf({ spec, members }: VolumeView, member: number): string {
  return members.length > 1 ? `${spec.name}/${member}` : spec.name;
}

export function showVolumes(volumes: readonly VolumeView[]): string {
  const scope = scopeColumn(volumes);
  const rows = volumes.flatMap((volume) =>
    volume.members.map((one) => {
      const { member, state, node, form, storage, usedMiB, problem, full, oldCopies } = one;
      const isAway = state === "unreachable" || state === "lost";
      return [
        ...[
          nameOf(volume, member),
          ...scope.of(volume),
          state,
          cell(node),
          cell(storage ?? form),
          `${volume.spec.sizeMiB} MiB`,
        ],
        ...[
          usedMiB === undefined ? "-" : `${usedMiB} MiB`,
          standbyCell(one, Date.now()),
          backupWords(volume),
          cell(problem ?? (isAway ? one.summary : full) ?? otherData(oldCopies)),
        ],
      ];
    }),
  );
  return table(
    [
      "VOLUME",
      ...scope.title,
      "STATE",
      "NODE",
      "FORM",
      "SIZE",
      "USED",
      "STANDBY",
      "LAST BACKUP",
      "PROBLEM",
    ],
    rows,
  );
}

function otherData(oldCopies: VolumeMemberView["oldCopies"]): string | undefined {
  const found = oldCopies.find(({ foreign, doomed }) => foreign && !doomed);
  return found && `it has started without its data on ${found.node}: see 'covey volumes why'`;
}

function backupWords({ spec, lastBackupMs, backupError }: VolumeView): string {
  if (!spec.backup) return "-";
  const last = lastBackupMs === undefined ? "none yet" : formatRelative(lastBackupMs, Date.now());
  return backupError === undefined ? last : `FAILING; ${last}`;
}

export function showWhy(volume: VolumeView): string {
  const { spec, members, backupError } = volume;
  const error = backupError === undefined ? "" : `: ${cell(backupError)}`;
  const backup = `last backup: ${backupWords(volume)}${error}; see 'covey logs ${jobsOf(spec.name).backup}'`;
  const lines = members.flatMap((one) => [
    sentenceOf(volume, one),
    ...detailsOf(one).map((line) => `  ${cell(line)}`),
  ]);
  const ofStorage = (volume.storageProblems ?? []).map(
    (one) => `its storage: ${cell(one.message)}`,
  );
  return [
    ...lines,
    ...ofStorage,
    ...(spec.backup ? [backup, ...drillLines(volume, Date.now())] : []),
    "",
  ].join("\n");
}

export function sentenceOf(
  volume: VolumeView,
  { member, state, node, summary }: VolumeMemberView,
): string {
  return `${nameOf(volume, member)} is ${state}${node === undefined ? "" : ` on ${node}`}: ${summary}`;
}

function detailsOf(member: VolumeMemberView): string[] {
  const { problem, full, givenUp, form, snapshots, oldCopies } = member;
  return [
    ...[problem ?? [], full ?? [], givenUp ?? []].flat(),
    ...(form === "directory" ? ["it is a directory, so its size is not enforced"] : []),
    ...standbyLines(member, Date.now()),
    ...snapshots.map(
      ({ id, atMs, taken }) =>
        `snapshot ${id}: ${taken ? formatRelative(atMs, Date.now()) : "being taken"}`,
    ),
    ...oldCopies.map((one) => `old copy ${one.id} on ${one.storage ?? one.node}${fateOf(one)}`),
  ];
}

function fateOf({ foreign, doomed }: VolumeMemberView["oldCopies"][number]): string {
  if (doomed) return ": it is deleted after the volume's 'deleteAfter', unless you restore it";
  return foreign ? ": its node was unavailable when the volume started without this data" : "";
}
