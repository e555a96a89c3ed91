import type { VNode } from "preact";
import {
  formatDuration,
  type StandingProblem,
  type VolumeMemberView,
  type VolumeView,
} from "../../contract";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { formatSize } from "../../text/amounts";
import { Meter } from "../../ui/meter";
import { RelativeTime } from "../../ui/time";
import { problemsOf } from "../problems/problems-of";
import { taskTitle } from "../tasks/standing";
import { NodeLink } from "../tasks/task-links";
import { nearlyFull, storageProblems } from "./standing";

export interface MemberProps {
  readonly volume: VolumeView;
  readonly member: VolumeMemberView;
}

export function problemsOfVolume(volume: VolumeView): StandingProblem[] {
  return [...problemsOf("volume", volume.spec.name), ...storageProblems(volume)];
}

export function Fullness({ volume: { spec }, member: { usedMiB } }: MemberProps): VNode {
  const size = formatSize(spec.sizeMiB);
  return (
    <Meter
      value={usedMiB ?? 0}
      max={spec.sizeMiB}
      text={usedMiB === undefined ? `${size}, not measured` : `${formatSize(usedMiB)} of ${size}`}
      tone={(usedMiB ?? 0) >= spec.sizeMiB * nearlyFull ? "warn" : "busy"}
    />
  );
}

export function Users({ member: { tasks } }: MemberProps): VNode {
  if (tasks.length === 0) return <>–</>;
  return (
    <span class="inline-list">
      {tasks.map((id) => {
        const task = live.tasks.get(id);
        return <a href={links.task(id)}>{task ? taskTitle(task) : id}</a>;
      })}
    </span>
  );
}

/** The node of the standby copy, and the time of its state. */
export function Standby({ member: { standby } }: Pick<MemberProps, "member">): VNode {
  if (!standby?.copy) return <span class="quiet">none</span>;
  return (
    <span class="in-text">
      <NodeLink name={standby.copy.node} />, <RelativeTime atMs={standby.copy.atMs} />
    </span>
  );
}

/** A backup counts only when it has been read back. */
export function LastBackup({ volume }: Pick<MemberProps, "volume">): VNode {
  if (volume.lastBackupMs !== undefined)
    return (
      <>
        <RelativeTime atMs={volume.lastBackupMs} />
        {volume.spec.members > 1 && <span class="quiet">, from one member</span>}
      </>
    );
  return <span class="quiet">{volume.spec.backup ? "none yet" : "no backups"}</span>;
}

/** The last restore or drill that has worked. */
export function LastRestore({ volume }: Pick<MemberProps, "volume">): VNode {
  const { lastRestore, spec, drill } = volume;
  const never = drill?.failure === undefined ? "never tried" : "never";
  if (!lastRestore) return <span class="quiet">{spec.backup ? never : "–"}</span>;
  return (
    <>
      <RelativeTime atMs={lastRestore.atMs} />
      <span class="quiet">, took {formatDuration(lastRestore.tookMs)}</span>
    </>
  );
}
