import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { LiveTask, ServiceVersionView, ServiceView } from "../../contract";
import { tasksByService } from "../../live/cluster";
import { links } from "../../route/links";
import { counted } from "../../text/amounts";
import { shortTaskId, shortVersion } from "../../text/words";
import { Status } from "../../ui/badge";
import { Meter } from "../../ui/meter";
import { Section } from "../../ui/page";
import { RelativeTime } from "../../ui/time";
import { taskStanding, urgentFirst } from "../tasks/standing";
import { NodeLink, TerminalLink } from "../tasks/task-links";
import { groupByVersion, hasCheck, type VersionGroup, wantedInstances } from "./standing";
import { firstEntryOf } from "./suggestion";

const firstInstances = 12;
const moreInstances = 200;

interface VersionsProps {
  readonly service: ServiceView;
  readonly history: readonly ServiceVersionView[];
}

/** The instances, with the versions of a deploy side by side. */
export function Versions({ service, history }: VersionsProps): VNode {
  const groups = groupByVersion(service.version, tasksByService.value.get(service.spec.name) ?? []);
  const roleOf = (version: string): string => {
    if (version !== service.version) return "Old version";
    if (service.canary) return "Canary";
    return groups.length > 1 ? "New version" : "Version";
  };
  return (
    <Section title="Instances" aside={checkSentence(service)}>
      <div class="columns">
        {groups.map((group) => (
          <Version
            key={group.version}
            service={service}
            group={group}
            role={roleOf(group.version)}
            entry={firstEntryOf(group.version, history)}
          />
        ))}
      </div>
    </Section>
  );
}

function checkSentence({ spec }: ServiceView): string {
  const check = spec.health ?? spec.readiness;
  if (!check) return "No check: an instance is healthy while it runs";
  const question = {
    http: `GET ${check.path}`,
    tcp: `TCP port ${check.port}`,
    grpc: `gRPC on port ${check.port}`,
    command: "a command",
  }[check.kind];
  return `Check: ${question}, every ${check.intervalMs / 1000} s`;
}

interface VersionProps {
  readonly service: ServiceView;
  readonly group: VersionGroup;
  readonly role: string;
  readonly entry: ServiceVersionView | undefined;
}

function Version({ service, group: { version, tasks }, role, entry }: VersionProps): VNode {
  const [shown, setShown] = useState(firstInstances);
  const isWanted = version === service.version;
  const isChecked = hasCheck(service);
  const ready = tasks.filter((task) => taskStanding(task, isChecked).tone === "good").length;
  const wanted = (isWanted ? service.canary?.wanted : undefined) ?? wantedInstances(service);
  const text = isWanted ? `${ready} of ${wanted} ready` : `${ready} serving`;
  return (
    <div class="card version">
      <div class="card-head">
        <div>
          <h3>
            {role} <code>{shortVersion(version)}</code>
          </h3>
          <p class="quiet">
            <span class="mono">{isWanted ? service.spec.image : entry?.image}</span>
            {entry && <Origin entry={entry} />}
          </p>
        </div>
        <Meter value={ready} max={wanted} text={text} tone={isWanted ? "good" : "idle"} />
      </div>
      {tasks.length === 0 && <p class="pending">No instance of this version runs.</p>}
      <ul class="rows">
        {urgentFirst(tasks, isChecked)
          .slice(0, shown)
          .map((task) => (
            <Instance key={task.id} task={task} isChecked={isChecked} />
          ))}
      </ul>
      {tasks.length > shown && (
        <button class="more" onClick={() => setShown(shown + moreInstances)}>
          Show more ({counted(tasks.length - shown, "instance")} left)
        </button>
      )}
    </div>
  );
}

function Origin({ entry: { atMs, by, changed } }: { readonly entry: ServiceVersionView }): VNode {
  return (
    <>
      {" · "}
      <RelativeTime atMs={atMs} />
      {by !== undefined && ` by ${by}`}
      {changed.length > 0 && ` · changes ${changed.join(", ")}`}
    </>
  );
}

interface InstanceProps {
  readonly task: LiveTask;
  readonly isChecked: boolean;
}

function Instance({ task, isChecked }: InstanceProps): VNode {
  const standing = taskStanding(task, isChecked);
  return (
    <li class="instance">
      <a class="mono" href={links.task(task.id)}>
        {shortTaskId(task.id)}
      </a>
      <Status {...standing} />
      <NodeLink name={task.node} />
      <span class="quiet">
        <RelativeTime atMs={task.atMs} />
      </span>
      <span>
        <TerminalLink task={task} />
      </span>
      {standing.tone !== "good" && task.message !== "" && <p class="quiet">{task.message}</p>}
    </li>
  );
}
