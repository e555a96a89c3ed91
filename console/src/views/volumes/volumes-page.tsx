import type { VNode } from "preact";
import type { VolumeView } from "../../contract";
import { live } from "../../live/cluster";
import { may } from "../../live/session";
import { links } from "../../route/links";
import { matchesWords } from "../../text/words";
import { filterText } from "../../ui/filter";
import { ListPage } from "../../ui/list-page";
import { isInChosenScope } from "../../ui/scope-choice";
import { type Column, Table } from "../../ui/table";
import { State } from "../problems/problems";
import { NodeLink } from "../tasks/task-links";
import { memberStanding } from "./standing";
import {
  Fullness,
  LastBackup,
  LastRestore,
  type MemberProps,
  problemsOfVolume,
  Standby,
  Users,
} from "./volume-parts";

const columns: readonly Column<MemberProps>[] = [
  {
    title: "Volume",
    cell: ({ volume: { spec, members }, member }) => (
      <a href={links.volume(spec.name)}>
        {members.length > 1 ? `${spec.name}, member ${member.member}` : spec.name}
      </a>
    ),
  },
  {
    title: "State",
    cell: ({ volume, member }) => (
      <State
        own={memberStanding(member, volume)}
        problems={problemsOfVolume(volume).filter(
          (one) => (one.member ?? member.member) === member.member,
        )}
      />
    ),
  },
  { title: "Node", cell: ({ member }) => <NodeLink name={member.node} /> },
  { title: "Used", cell: (row) => <Fullness {...row} /> },
  { title: "Mounted by", cell: (row) => <Users {...row} /> },
  { title: "Standby copy", cell: (row) => <Standby {...row} /> },
  { title: "Backup read back", cell: ({ volume }) => <LastBackup volume={volume} /> },
  { title: "Restore worked", cell: ({ volume }) => <LastRestore volume={volume} /> },
];

export function VolumesPage(): VNode {
  const isWell = (volume: VolumeView) => problemsOfVolume(volume).length === 0;
  const rows = live.volumes.list.value
    .filter(({ spec }) => isInChosenScope(spec))
    .sort((a, b) => Number(isWell(a)) - Number(isWell(b)))
    .flatMap((volume) => volume.members.map((member) => ({ volume, member })))
    .filter(({ volume, member }) =>
      matchesWords(`${volume.spec.name} ${member.node ?? ""}`, filterText()),
    );
  return (
    <ListPage
      title="Volumes"
      maySee={may("volumes")}
      collection={live.volumes}
      hasScopes
      matches={rows.length}
      firstLines={'cluster.addVolume("orders-db", { size: "20GiB" });'}
    >
      <Table
        label="Volumes"
        columns={columns}
        rows={rows}
        keyOf={({ volume, member }) => `${volume.spec.name} ${member.member}`}
      />
    </ListPage>
  );
}
