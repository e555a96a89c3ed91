import type { VNode } from "preact";
import type { ActivityView } from "../../contract";
import { live } from "../../live/cluster";
import { groupBy } from "../../live/collections";
import { queryValue } from "../../route/router";
import { formatClock, formatDay } from "../../text/times";
import { matchesWords } from "../../text/words";
import { Choice, Filter, filterText } from "../../ui/filter";
import { Empty, Page, Pending, Section } from "../../ui/page";
import { actorOf, EntryText, newestFirst } from "./entries";

const causes = [
  ["", "By anybody"],
  ["people", "By people and programs"],
  ["cluster", "By the cluster itself"],
] as const;

export function ActivityPage(): VNode {
  const days = groupBy(newestFirst().filter(passes), ({ atMs }) => formatDay(atMs));
  const filters = (
    <>
      <Filter label="Filter activity" />
      <Choice label="Cause" parameter="by" options={causes} />
    </>
  );
  return (
    <Page title="Activity" actions={filters}>
      {days.size === 0 && <NoEntries />}
      {[...days].map(([day, entries]) => (
        <Section key={day} title={day}>
          <ol class="card rows">
            {entries.map((entry) => (
              <li key={entry.id} class="entry">
                <span class="mono quiet">{formatClock(entry.atMs)}</span>
                <span class="quiet">{entry.kind}</span>
                <EntryText entry={entry} />
              </li>
            ))}
          </ol>
        </Section>
      ))}
    </Page>
  );
}

function passes(entry: ActivityView): boolean {
  const wanted = queryValue("by");
  const cause = entry.cause === "cluster" ? "cluster" : "people";
  const text = `${actorOf(entry) ?? ""} ${entry.kind} ${entry.text}`;
  return (wanted === "" || wanted === cause) && matchesWords(text, filterText());
}

function NoEntries(): VNode {
  if (!live.activity.isKnown) return <Pending />;
  return <Empty title={live.activity.size > 0 ? "No entry matches" : "Nothing has happened yet"} />;
}
