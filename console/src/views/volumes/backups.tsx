import type { VNode } from "preact";
import { useState } from "preact/hooks";
import {
  type Backup,
  coveredPeriods,
  type LiveJob,
  periodInWords,
  type VolumeView,
} from "../../contract";
import { post, v1 } from "../../live/api";
import { nowMs } from "../../live/clock";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { counted } from "../../text/amounts";
import { sentence } from "../../text/words";
import { Action } from "../../ui/action";
import { Section } from "../../ui/page";
import { Pair } from "../../ui/pair";
import { RunNow } from "../jobs/job-actions";
import { Dots, NextTime } from "../jobs/job-parts";
import { jobStanding } from "../jobs/standing";
import { State } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { listBackups } from "./list-backups";
import { LastBackup, LastRestore } from "./volume-parts";

interface VolumeProps {
  readonly volume: VolumeView;
}

export function Backups({ volume }: VolumeProps): VNode {
  const { name, backup } = volume.spec;
  const job = backup && live.jobs.get(`backup-${name}`);
  const [nextMs] = job?.nextMs ?? [];
  return (
    <Section title="Backups" aside={job && <RunNow job={job} />}>
      {backup ? (
        <dl class="card pairs">
          <Pair term="Last read back">
            <LastBackup volume={volume} />
          </Pair>
          <Pair term="Repository">{backup.repository}</Pair>
          {job && <BackupJob job={job} />}
          {job && nextMs !== undefined && (
            <Pair term="Next">
              <NextTime job={job} atMs={nextMs} />
            </Pair>
          )}
          <Pair term="Restore worked">
            <LastRestore volume={volume} />
          </Pair>
          <Pair term="Drill">
            <Drill volume={volume} />
          </Pair>
          {backup.pointInTime && (
            <Pair term="Covered periods">
              <Periods key={name} volume={volume} />
            </Pair>
          )}
        </dl>
      ) : (
        <p class="card pending">
          This volume has no backups. Give it a <code>backup</code> in your program.
        </p>
      )}
    </Section>
  );
}

function BackupJob({ job }: { readonly job: LiveJob }): VNode {
  const { name } = job.spec;
  return (
    <>
      <Pair term="Job">
        <span class="inline-list">
          <a href={links.job(name)}>{name}</a>
          <State own={jobStanding(job, nowMs.value)} problems={problemsOf("job", name)} />
        </span>
      </Pair>
      <Pair term="Results">
        <Dots job={job} />
      </Pair>
    </>
  );
}

function Drill({ volume: { spec, drill = {} } }: VolumeProps): VNode {
  const begin = async (): Promise<string> => {
    await post(v1`/volumes/${spec.name}/actions`, { action: "drill" });
    return `a drill of ${spec.name} has begun`;
  };
  const { doing, postponed } = drill;
  if (doing !== undefined) return <a href={links.job(`restore-${spec.name}`)}>{sentence(doing)}</a>;
  return (
    <>
      <span class="quiet">{spec.backup?.drill ? "on a schedule " : "only on request "}</span>
      <Action needs="actOnVolume" label="Drill now" question="Try a restore?" perform={begin}>
        <p>
          Covey restores the newest backup of {spec.name} into a second copy, checks that copy, and
          discards it. The volume's own data and tasks stay as they are.
        </p>
      </Action>
      {postponed !== undefined && <span class="second-line">{sentence(postponed)}</span>}
    </>
  );
}

/** Only the repository knows the periods, and a job must read it. So the page asks on request. */
function Periods({ volume }: VolumeProps): VNode {
  const [backups, setBackups] = useState<readonly Backup[]>();
  const read = async (): Promise<string> => {
    const found = await listBackups(volume);
    setBackups(found);
    return `the repository has ${counted(found.length, "backup")} of ${volume.spec.name}`;
  };
  const periods = backups && coveredPeriods(backups);
  return (
    <>
      {periods?.length === 0 && <div>None yet. A period is the time between two backups.</div>}
      {periods?.map((period) => (
        <div>{periodInWords(period)}</div>
      ))}
      <Action needs="startRun" label="Read the repository" perform={read} />
    </>
  );
}
