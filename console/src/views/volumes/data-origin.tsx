import type { VNode } from "preact";
import type { VolumeMemberView, VolumeView } from "../../contract";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { formatExact } from "../../text/times";
import { sentence } from "../../text/words";
import { Section } from "../../ui/page";
import { Pair } from "../../ui/pair";
import { NodeLink } from "../tasks/task-links";

interface VolumeProps {
  readonly volume: VolumeView;
}

/** Takeovers, refreshes and the copies that they leave. A volume without any has no such section. */
export function DataOrigin({ volume }: VolumeProps): VNode | null {
  const { members, spec } = volume;
  const ofMembers = members.flatMap((one) => pairsOf(one, members.length > 1));
  if (ofMembers.length === 0 && !spec.refreshFrom) return null;
  return (
    <Section title="Its data">
      <dl class="card pairs">
        {spec.refreshFrom && <Refresh volume={volume} />}
        {ofMembers}
      </dl>
    </Section>
  );
}

const phases = {
  none: "It has not been refreshed",
  staging: "A second copy is being filled",
  starting: "Its tasks are starting with the data",
  done: "Its data has come",
};

function Refresh({ volume: { spec, refresh } }: VolumeProps): VNode {
  const source = spec.refreshFrom?.volume ?? spec.name;
  const job = `refresh-${spec.name}`;
  return (
    <Pair term="Refresh">
      {phases[refresh?.phase ?? "none"]} from a backup of{" "}
      {live.volumes.get(source) ? <a href={links.volume(source)}>{source}</a> : source}.{" "}
      {live.jobs.get(job)?.last && <a href={links.job(job)}>See the runs</a>}
    </Pair>
  );
}

function pairsOf(one: VolumeMemberView, hasSiblings: boolean): VNode[] {
  const { member, takeover, givenUp, oldCopies } = one;
  const of = hasSiblings ? ` of member ${member}` : "";
  const pairs = [
    takeover && (
      <Pair term={`Takeover${of}`}>
        A standby copy took over from <NodeLink name={takeover.from} /> on{" "}
        {formatExact(takeover.atMs)}. It lacks the writes after {formatExact(takeover.stateMs)}.
      </Pair>
    ),
    givenUp !== undefined && <Pair term={`Given up${of}`}>{sentence(givenUp)}</Pair>,
    ...oldCopies.map(({ id, node, storage, replacedMs, doomed }) => (
      <Pair term={`Old copy${of}`}>
        <code>{id}</code> on {storage ?? <NodeLink name={node} />}
        {replacedMs !== undefined && `, replaced on ${formatExact(replacedMs)}`}
        {doomed && ", to be deleted"}
      </Pair>
    )),
  ];
  return pairs.filter((pair) => typeof pair === "object");
}
