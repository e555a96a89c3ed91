import type { VNode } from "preact";
import {
  breakersOf,
  type Effect,
  lossWords,
  type Scenario,
  type Thing,
  thingKey,
  type WhatIfView,
} from "../../contract";
import { v1 } from "../../live/api";
import { minute } from "../../live/clock";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { links } from "../../route/links";
import { queryValue, setQueryValue } from "../../route/router";
import { matchesWords } from "../../text/words";
import { Status } from "../../ui/badge";
import { Choice, Filter, filterText } from "../../ui/filter";
import { Callout, Page, Pending, Section } from "../../ui/page";
import { type Column, Table } from "../../ui/table";
import { Problems } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { effectStanding, type Row, rowsOf, weightOf } from "./matrix";

export function WhatIfPage(): VNode {
  // Not at each change of a task, because the master places every node's tasks for an answer.
  const counts = [live.nodes, live.services, live.volumes, live.problems].map(({ size }) => size);
  const { value, problem } = useAnswer<WhatIfView>(v1`/what-if`, [minute.value, ...counts]);
  return (
    <Page
      title="What if"
      facts="What the death of each server would cost. Nothing is changed."
      actions={value && <Filter label="Filter by name" />}
    >
      <Problems problems={ownProblems()} />
      {value && problem === undefined ? <Prediction view={value} /> : <Pending problem={problem} />}
    </Page>
  );
}

const ownProblems = () => problemsOf("cluster", "survival");

function Prediction({ view }: { readonly view: WhatIfView }): VNode {
  const { scenarios } = view;
  const fatal = scenarios.filter((one) => breakersOf(one).length > 0);
  const chosen =
    scenarios.find((one) => nodeOf(one) === queryValue("node")) ?? fatal[0] ?? scenarios[0];
  const rows = rowsOf(view).filter(({ thing }) => matchesWords(thingKey(thing), filterText()));
  const columns = scenarios.map((scenario): Column<Row> => {
    const node = nodeOf(scenario);
    return { title: node, cell: ({ effects }) => <Cell node={node} effect={effects.get(node)} /> };
  });
  return (
    <>
      <Verdict fatal={fatal} away={view.away} />
      <div class="what-if">
        <Table
          label="Servers against services"
          columns={[{ title: "Name", cell: ({ thing }) => <Name thing={thing} /> }, ...columns]}
          rows={rows}
          keyOf={({ thing }) => thingKey(thing)}
          firstRows={20}
        />
      </div>
      {chosen && <Details chosen={chosen} all={scenarios} />}
    </>
  );
}

interface VerdictProps extends Pick<WhatIfView, "away"> {
  readonly fatal: readonly Scenario[];
}

/** A green verdict below the standing problem would contradict it. */
function Verdict({ fatal, away }: VerdictProps): VNode | null {
  const absent = away.length > 0 && <p>Unavailable already: {away.join(", ")}.</p>;
  const named =
    fatal.length > 3 ? `any of ${fatal.length} servers` : fatal.map(nodeOf).join(" or ");
  if (fatal.length === 0 && ownProblems().length > 0) return absent || null;
  return fatal.length > 0 ? (
    <Callout tone="bad" title={`The cluster would not survive the death of ${named}`}>
      {absent}
    </Callout>
  ) : (
    <Callout tone="good" title="The cluster survives the death of any one server">
      {absent}
    </Callout>
  );
}

function nodeOf({ nodes }: Scenario): string {
  return nodes.join();
}

const detailsId = "death";

function Cell({ node, effect }: { readonly node: string; readonly effect?: Effect | undefined }) {
  if (!effect) return <span class="quiet">Stays up</span>;
  const choose = (): void => {
    setQueryValue("node", node);
    document.getElementById(detailsId)?.scrollIntoView();
  };
  return (
    <button class="outcome" title={effect.reason} onClick={choose}>
      <Status {...effectStanding(effect)} />
    </button>
  );
}

function Name({ thing: { kind, name, service = name } }: { readonly thing: Thing }): VNode {
  const hrefs = {
    ...{ cluster: links.nodes, framework: links.roles },
    ...{ job: links.job(name), volume: links.volume(name) },
  };
  const href = kind in hrefs ? hrefs[kind as keyof typeof hrefs] : links.service(service);
  return (
    <span class="in-text">
      <a href={href}>{name}</a> <span class="quiet">{kind}</span>
    </span>
  );
}

const detailColumns: readonly Column<Effect>[] = [
  { title: "Name", cell: (one) => <Name thing={one} /> },
  { title: "Outcome", cell: (one) => <Status {...effectStanding(one)} /> },
  { title: "Loses", kind: "prose", cell: ({ loss }) => loss && lossWords(loss) },
  { title: "Why", kind: "prose", cell: ({ reason }) => reason },
  { title: "To mend it", kind: "prose", cell: ({ mend }) => mend },
  {
    title: "After the death",
    kind: "prose",
    cell: ({ recovery }) => recovery && <code>{recovery}</code>,
  },
];

function Details({
  chosen,
  all,
}: {
  readonly chosen: Scenario;
  readonly all: readonly Scenario[];
}) {
  const node = nodeOf(chosen);
  const effects = chosen.effects
    .filter((one) => matchesWords(thingKey(one), filterText()))
    .sort((a, b) => weightOf(b) - weightOf(a));
  const others = all.map(nodeOf).map((one) => [one, one] as const);
  const options =
    queryValue("node") === node ? others : [["", "Choose a server"] as const, ...others];
  return (
    <div id={detailsId} class="what-if-details">
      <Section
        title={`If ${node} dies`}
        aside={<Choice label="Server" parameter="node" options={options} />}
      >
        {effects.length > 0 ? (
          <Table
            label={`Effects of ${node}`}
            columns={detailColumns}
            rows={effects}
            keyOf={thingKey}
          />
        ) : (
          <p class="quiet">Everything stays up untouched.</p>
        )}
      </Section>
    </div>
  );
}
