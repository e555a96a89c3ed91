import type { VNode } from "preact";
import { useState } from "preact/hooks";
import { nowMs } from "../../live/clock";
import { cluster, live } from "../../live/cluster";
import { may } from "../../live/session";
import { links } from "../../route/links";
import { counted, formatCpus, formatNumber, formatSize, sum } from "../../text/amounts";
import { sentence } from "../../text/words";
import { Badge } from "../../ui/badge";
import { Icon } from "../../ui/icon";
import { Meter } from "../../ui/meter";
import { Callout, Page, Pending, Section } from "../../ui/page";
import { RecentActivity } from "../activity/entries";
import { ClusterMap } from "../nodes/cluster-map";
import { type Concern, needingAttention, nextStepOf, underWay } from "./concerns";

const firstConcerns = 6;
const encryptionWords = {
  encrypted: "network encrypted",
  incomplete: "plain traffic is possible",
  "switching-off": "switching to plain traffic",
};

export function OverviewPage(): VNode {
  if (!live.nodes.isKnown)
    return (
      <Page title="Overview">
        <Pending />
      </Page>
    );
  return (
    <Page title="Overview" facts={<Counts />} actions={<Capacity />}>
      <Attention />
      <div class="with-side">
        <ClusterMap />
        <RecentActivity />
      </div>
    </Page>
  );
}

function Counts(): VNode {
  const master = cluster.value?.master?.name;
  const encryption = cluster.value?.encryption;
  return (
    <>
      <span>{counted(live.nodes.size, "node")}</span>
      <span>{counted(live.services.size, "service")}</span>
      <span>{counted(live.jobs.size, "job")}</span>
      <span>{counted(live.tasks.size, "task")}</span>
      <span>{master === undefined ? "no master" : `master ${master}`}</span>
      {encryption && <span>{encryptionWords[encryption.state]}</span>}
    </>
  );
}

function Capacity(): VNode {
  const nodes = live.nodes.list.value.filter(({ attached }) => attached);
  const amount = (part: "used" | "total", unit: "cpus" | "memMiB"): number =>
    sum(nodes, (node) => node[part]?.[unit] ?? 0);
  const [cpus, allCpus] = [amount("used", "cpus"), amount("total", "cpus")];
  const [memory, allMemory] = [amount("used", "memMiB"), amount("total", "memMiB")];
  return (
    <div class="usage">
      <Meter value={cpus} max={allCpus} text={`${formatNumber(cpus)} of ${formatCpus(allCpus)}`} />
      <Meter
        value={memory}
        max={allMemory}
        text={`${formatSize(memory)} of ${formatSize(allMemory)}`}
      />
    </div>
  );
}

function Attention(): VNode {
  const problems = live.problems.list.value;
  const changing = underWay(
    {
      problems,
      nodes: live.nodes.list.value,
      services: live.services.list.value,
      jobs: live.jobs.list.value,
      volumes: live.volumes.list.value,
    },
    nowMs.value,
  );
  return (
    <>
      {live.services.isKnown && !live.problems.isKnown && <NoList />}
      <Concerns title="Needs attention" concerns={needingAttention(problems)} />
      <Concerns title="Under way" concerns={changing} />
      {problems.length + changing.length === 0 && <AllIsWell />}
    </>
  );
}

/** A master of 0.2.0 has no list, and a new master has none until it has read the store. */
function NoList(): VNode {
  return (
    <Callout tone="warn" title="The master does not list its problems.">
      <p>The pages of nodes, services, jobs and volumes show the state of each.</p>
    </Callout>
  );
}

interface ConcernsProps {
  readonly title: string;
  readonly concerns: readonly Concern[];
}

function Concerns({ title, concerns }: ConcernsProps): VNode | null {
  const [isWhole, setWhole] = useState(false);
  if (concerns.length === 0) return null;
  const shown = isWhole ? concerns : concerns.slice(0, firstConcerns);
  return (
    <Section title={title}>
      <div class="card">
        <ul class="rows">
          {shown.map((concern) => (
            <ConcernRow key={`${concern.kind} ${concern.name} ${concern.summary}`} {...concern} />
          ))}
        </ul>
        {shown.length < concerns.length && (
          <button class="more" onClick={() => setWhole(true)}>
            Show all {concerns.length}
          </button>
        )}
      </div>
    </Section>
  );
}

function ConcernRow(concern: Concern): VNode {
  const { tone, label, kind, name, summary, href } = concern;
  return (
    <li>
      <a class="concern" href={href}>
        <span>
          <Badge tone={tone} label={label} />
        </span>
        <span class="concern-name">
          <strong>{name}</strong> <span class="quiet">{kind}</span>
        </span>
        <span class="concern-text">{sentence(summary)}</span>
        <span class="concern-next">
          <span>{nextStepOf(concern)}</span>
          <Icon name="next" />
        </span>
      </a>
    </li>
  );
}

function AllIsWell(): VNode | null {
  // A new master sends the nodes before it has read the services.
  if (!live.services.isKnown) return <Pending />;
  if (!live.problems.isKnown) return null;
  if (may("services") && live.services.size + live.jobs.size === 0)
    return (
      <Callout tone="good" title="The cluster is ready, and has nothing to run yet.">
        <p>
          Add a <a href={links.services}>service</a> or a <a href={links.jobs}>job</a> to your
          program.
        </p>
      </Callout>
    );
  const seesAll = may("services") && may("jobs") && may("volumes");
  const title = seesAll ? "Nothing needs attention." : "Nothing that you may see needs attention.";
  return <Callout tone="good" title={title} />;
}
