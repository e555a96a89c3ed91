import type { VNode } from "preact";
import { formatDuration } from "../../contract";
import { post, v1 } from "../../live/api";
import { live } from "../../live/cluster";
import { volumeCall } from "../../program/calls";
import { sizeCode } from "../../program/lines";
import { Program } from "../../program/program";
import { links } from "../../route/links";
import { formatSize } from "../../text/amounts";
import { sentence } from "../../text/words";
import { Absent } from "../../ui/absent";
import { Action } from "../../ui/action";
import { Callout, Page, Section } from "../../ui/page";
import { ScopeFact } from "../../ui/scope-choice";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import { RecentActivity } from "../activity/entries";
import { Problems, State } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { addsTo, inOrderFor, standingsOf } from "../problems/standing";
import { NodeLink } from "../tasks/task-links";
import { Backups } from "./backups";
import { DataOrigin } from "./data-origin";
import { memberStanding, nearlyFull, volumeStanding } from "./standing";
import { Fullness, type MemberProps, problemsOfVolume, Standby, Users } from "./volume-parts";

const list = { label: "Volumes", href: links.volumes };

const columns: readonly Column<MemberProps>[] = [
  { title: "Member", cell: ({ member }) => `Member ${member.member}` },
  {
    title: "State",
    cell: ({ volume, member }) => (
      <State
        own={memberStanding(member, volume)}
        problems={problemsOfVolume(volume).filter((one) => one.member === member.member)}
      />
    ),
  },
  { title: "Node", cell: ({ member }) => <NodeLink name={member.node} /> },
  { title: "Form", cell: ({ member }) => member.storage ?? member.form ?? "–" },
  { title: "Used", cell: (row) => <Fullness {...row} /> },
  { title: "Mounted by", cell: (row) => <Users {...row} /> },
  { title: "Standby copy", kind: "prose", cell: (row) => <StandbyTerms {...row} /> },
  { title: "Snapshots", cell: (row) => <Snapshots {...row} /> },
  { title: "Actions", kind: "actions", cell: (row) => <TakeSnapshot {...row} /> },
];

export function VolumePage({ name }: { readonly name: string }): VNode {
  const volume = live.volumes.get(name);
  if (!volume)
    return (
      <Absent kind="volume" name={name} list={list} isKnown={live.volumes.isKnown}>
        <Problems problems={problemsOf("volume", name)} />
      </Absent>
    );
  const [own, problems] = [volumeStanding(volume), problemsOfVolume(volume)];
  const { sizeMiB, access, scope } = volume.spec;
  const isFull = volume.members.some(({ usedMiB = 0 }) => usedMiB >= sizeMiB * nearlyFull);
  const rows = volume.members.map((member) => ({ volume, member }));
  return (
    <Page
      title={name}
      trail={[list]}
      standing={standingsOf(own, problems)[0]}
      facts={
        <>
          <span>{formatSize(sizeMiB)}</span>
          <span>access {access}</span>
          <ScopeFact scope={scope} list={links.volumes} />
          {!volume.declared && <span>no program declares it</span>}
        </>
      }
    >
      <Problems problems={inOrderFor(own, problems)} />
      {own.tone !== "good" && addsTo(own, problems) && (
        <Callout tone={own.tone} title={sentence(own.summary)} />
      )}
      <Section title="Where it is">
        <Table
          label="Members"
          columns={columns}
          rows={rows}
          keyOf={(row) => `${row.member.member}`}
        />
      </Section>
      <DataOrigin volume={volume} />
      <div class="columns">
        <Backups volume={volume} />
        <Section title={isFull ? "What to change" : "In your program"}>
          <Program
            call={volumeCall(volume)}
            edits={isFull ? { set: { size: sizeCode(sizeMiB * 2) } } : undefined}
          />
        </Section>
      </div>
      <RecentActivity about={{ kind: "volume", name }} />
    </Page>
  );
}

function StandbyTerms({ member }: MemberProps): VNode {
  const { reason, slowed, everyMs = 0 } = member.standby ?? {};
  const why = slowed && `it is updated every ${formatDuration(everyMs)}, because ${slowed}`;
  const note = reason ?? why;
  return (
    <>
      <Standby member={member} />
      {note && <span class="second-line">{sentence(note)}</span>}
    </>
  );
}

function Snapshots({ member: { snapshots } }: MemberProps): VNode {
  const taken = snapshots.filter((one) => one.taken);
  const newest = taken.at(-1);
  return (
    <>
      {newest ? `${taken.length}, the last ` : "none"}
      {newest && <RelativeTime atMs={newest.atMs} />}
    </>
  );
}

function TakeSnapshot({ volume: { spec, declared }, member }: MemberProps): VNode | null {
  const take = async (): Promise<string> => {
    await post(v1`/volumes/${spec.name}/actions`, { action: "snapshot", member: member.member });
    return `a snapshot of ${spec.name} is being taken`;
  };
  if (!declared || (member.state !== "free" && member.state !== "claimed")) return null;
  return (
    <Action
      needs="actOnVolume"
      label="Take snapshot"
      question={`Take a snapshot of ${spec.name}?`}
      perform={take}
    >
      <p>
        The snapshot stays beside the volume's data, and may take the place of the oldest. Except on
        btrfs, the task is paused while the last changed files are copied.
      </p>
    </Action>
  );
}
