import type { VNode } from "preact";
import type { ActivityKind, ActivityView } from "../../contract";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { withLocalTimes } from "../../text/times";
import { sentence } from "../../text/words";
import { Section } from "../../ui/page";
import { RelativeTime } from "../../ui/time";

const recentEntries = 9;

const linksByKind: Partial<Record<ActivityKind, (name: string) => string>> = {
  service: links.service,
  job: links.job,
  volume: links.volume,
  task: links.task,
  node: links.node,
  role: links.role,
};

export function newestFirst(): ActivityView[] {
  return [...live.activity.values()].sort((a, b) => (a.id < b.id ? 1 : -1));
}

/** undefined: nobody asked for the change. */
export function actorOf({ cause, by }: ActivityView): string | undefined {
  return cause === "token" ? "The cluster's token" : by;
}

/** One sentence, in which the name of the thing is a link to it. */
export function EntryText({ entry }: { readonly entry: ActivityView }): VNode {
  const { kind, name } = entry;
  const actor = actorOf(entry);
  const needsCapital = actor === undefined && !entry.text.startsWith(`${name} `);
  const text = needsCapital ? sentence(entry.text) : `${withLocalTimes(entry.text)}.`;
  const href = linksByKind[kind]?.(name);
  const at = text.indexOf(`'${name}'`);
  return (
    <span class="entry-text">
      {actor !== undefined && <strong>{actor} </strong>}
      {href === undefined || at < 0 ? (
        text
      ) : (
        <>
          {text.slice(0, at)}
          <a href={href}>{name}</a>
          {text.slice(at + `'${name}'`.length)}
        </>
      )}
    </span>
  );
}

interface RecentProps {
  /** undefined: about anything. */
  readonly about?: Pick<ActivityView, "kind" | "name">;
}

export function RecentActivity({ about }: RecentProps): VNode {
  const entries = newestFirst()
    .filter(({ kind, name }) => !about || (kind === about.kind && name === about.name))
    .slice(0, recentEntries);
  return (
    <Section title="Recent activity" aside={<a href={links.activity}>All activity</a>}>
      <div class="card">
        {entries.length === 0 && <p class="pending">Nothing has happened yet.</p>}
        <ul class="rows">
          {entries.map((entry) => (
            <li key={entry.id} class="recent">
              <EntryText entry={entry} />
              <span class="quiet">
                <RelativeTime atMs={entry.atMs} />
              </span>
            </li>
          ))}
        </ul>
      </div>
    </Section>
  );
}
