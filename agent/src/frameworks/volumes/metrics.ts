import type { VolumeMemberView, VolumeView } from "../../contract/index";
import { ControlError } from "../../ports/control";
import type { FrameworkMetrics } from "../../ports/framework";
import type { VolumesCommands } from "./commands";

const mebibyte = 1024 * 1024;

const metrics: readonly {
  readonly name: string;
  readonly help: string;
  readonly read: (volume: VolumeView, member: VolumeMemberView) => number | undefined;
}[] = [
  {
    name: "covey_volume_size_bytes",
    help: "Its declared size.",
    read: ({ spec }) => spec.sizeMiB * mebibyte,
  },
  {
    name: "covey_volume_used_bytes",
    help: "What its files take.",
    read: (_, { usedMiB }) => usedMiB && usedMiB * mebibyte,
  },
  {
    name: "covey_volume_trouble",
    help: "1 if its node is unavailable or a step fails.",
    read: ({ doomed }, { state, problem }) =>
      Number((!doomed && (state === "lost" || state === "unreachable")) || problem !== undefined),
  },
  {
    name: "covey_volume_standby_timestamp_seconds",
    help: "The time of the state that its standby copy holds; absent while it has none that could take over.",
    read: (_, { standby }) => standby?.copy && Math.floor(standby.copy.atMs / 1000),
  },
  {
    name: "covey_volume_standby_interval_seconds",
    help: "The present time from one update of its standby copy to the next.",
    read: (_, { standby }) => standby?.copy && standby.everyMs / 1000,
  },
  {
    name: "covey_volume_last_backup_timestamp_seconds",
    help: "When its last backup was read back; 0 before the first.",
    read: ({ spec, lastBackupMs = 0 }) => spec.backup && Math.round(lastBackupMs / 1000),
  },
  {
    name: "covey_volume_backup_failing",
    help: "1 if a backup has failed since the last good one.",
    read: ({ spec, backupError }) => spec.backup && Number(backupError !== undefined),
  },
  {
    name: "covey_volume_last_restore_timestamp_seconds",
    help: "When a restore or a drill last worked; 0 before the first.",
    read: ({ spec, lastRestore }) => spec.backup && Math.round((lastRestore?.atMs ?? 0) / 1000),
  },
  {
    name: "covey_volume_last_restore_duration_seconds",
    help: "How long that restore or drill took, with its checks.",
    read: ({ lastRestore }) => lastRestore && lastRestore.tookMs / 1000,
  },
  {
    name: "covey_volume_drill_failing",
    help: "1 if its last drill has failed, or the next is overdue.",
    read: ({ drill }) => drill && Number(drill.failure !== undefined || drill.isOverdue === true),
  },
];

export const volumeMetrics: FrameworkMetrics<VolumesCommands> = {
  definitions: metrics.map(({ name, help }) => ({
    name,
    help,
    kind: "gauge",
    labels: ["volume", "member"],
  })),
  samples(commands) {
    const members = known(commands).flatMap((volume) =>
      volume.members.map((one) => [volume, one] as const),
    );
    return metrics.flatMap(({ name, read }) =>
      members.flatMap(([volume, one]) => {
        const value = read(volume, one);
        const labels = { volume: volume.spec.name, member: String(one.member) };
        return value === undefined ? [] : { name, labels, value };
      }),
    );
  },
};

/** Empty while a new master reads the store. */
function known(commands: VolumesCommands): VolumeView[] {
  try {
    return commands.volumes();
  } catch (error) {
    if (error instanceof ControlError) return [];
    throw error;
  }
}
