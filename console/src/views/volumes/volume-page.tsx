import type { VNode } from "preact";
import { formatDuration } from "../../contract";
import { post, v1 } from "../../live/api";
import { live } from "../../live/cluster";
import { volumeCall } from "../../program/calls";
import { sizeCode } from "../../program/lines";
import { Program } from "../../program/program";
import { links } from "../../route/links";
import { counted, formatSize } from "../../text/amounts";
import { sentence } from "../../text/words";
import { Absent } from "../../ui/absent";
import { Action } from "../../ui/action";
import { Status } from "../../ui/badge";
import { Callout, Page, Section } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { RelativeTime } from "../../ui/time";
import { NodeLink } from "../tasks/task-links";
import { Backups } from "./backups";
import { memberStanding, nearlyFull, storageStandings, volumeStanding } from "./standing";
import { Fullness, type MemberProps, Standby, Users } from "./volume-parts";

const list = { label: "Volumes", href: links.volumes };

const columns: readonly Column<MemberProps>[] = [
  { title: "Member", cell: ({ member }) => `Member ${member.member}` },
  {
    title: "State",
    cell: ({ volume, member }) => <Status {...memberStanding(member, volume.spec.sizeMiB)} />,
  },
  { title: "Node", cell: ({ member }) => <NodeLink name={member.node} /> },
  { title: "Form", cell: ({ member }) => member.storage ?? member.form ?? "–" },
  { title: "Used", cell: (row) => <Fullness {...row} /> },
  { title: "Mounted by", cell: (row) => <Users {...row} /> },
  { title: "Standby copy", kind: "prose", cell: (row) => <StandbyTerms {...row} /> },
  { title: "Snapshots", kind: "prose", cell: (row) => <Snapshots {...row} /> },
  { title: "Actions", kind: "actions", cell: (row) => <TakeSnapshot {...row} /> },
];

export function VolumePage({ name }: { readonly name: string }): VNode {
  const volume = live.volumes.get(name);
  if (!volume)
    return <Absent kind="volume" name={name} list={list} isKnown={live.volumes.isKnown} />;
  const standing = volumeStanding(volume);
  const { sizeMiB, access } = volume.spec;
  const isFull = volume.members.some(({ usedMiB = 0 }) => usedMiB >= sizeMiB * nearlyFull);
  const rows = volume.members.map((member) => ({ volume, member }));
  return (
    <Page
      title={name}
      trail={[list]}
      standing={standing}
      facts={
        <>
          <span>{formatSize(sizeMiB)}</span>
          <span>access {access}</span>
          {!volume.declared && <span>no program declares it</span>}
        </>
      }
    >
      {standing.tone !== "good" && (
        <Callout tone={standing.tone} title={sentence(standing.summary)} />
      )}
      {storageStandings(volume)
        .filter(({ summary }) => summary !== standing.summary)
        .map(({ tone, summary }) => (
          <Callout tone={tone} title={sentence(summary)} />
        ))}
      <Section title="Where it is">
        <Table
          label="Members"
          columns={columns}
          rows={rows}
          keyOf={(row) => `${row.member.member}`}
        />
      </Section>
      <div class="columns">
        <Backups volume={volume} />
        <Section title={isFull ? "What to change" : "In your program"}>
          <Program
            call={volumeCall(volume)}
            edits={isFull ? { set: { size: sizeCode(sizeMiB * 2) } } : undefined}
          />
        </Section>
      </div>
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

function Snapshots({ member: { snapshots, oldCopies, givenUp } }: MemberProps): VNode {
  const taken = snapshots.filter((one) => one.taken);
  const newest = taken.at(-1);
  return (
    <>
      {newest ? `${taken.length}, the last ` : "None"}
      {newest && <RelativeTime atMs={newest.atMs} />}
      {oldCopies.length > 0 && `; earlier data in ${counted(oldCopies.length, "place")}`}
      {givenUp !== undefined && <span class="second-line">{sentence(givenUp)}</span>}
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
