import type { VNode } from "preact";
import { live } from "../../live/cluster";
import { groupBy } from "../../live/collections";
import { links } from "../../route/links";
import { Empty, Page, Pending, Section } from "../../ui/page";
import { Problems } from "./problems";
import { pageOfProblem, urgentFirst } from "./standing";

/** For the things that have no page of their own. */
export function ProblemsPage(): VNode {
  const own = live.problems.list.value.filter((one) => pageOfProblem(one) === links.problems);
  const byThing = groupBy(urgentFirst(own), ({ kind, name }) => `${name} (${kind})`);
  return (
    <Page
      title="Problems of the cluster"
      trail={[{ label: "Overview", href: links.overview }]}
      facts="Those of its store, certificates, fence, images, backups and alerts"
    >
      {!live.problems.isKnown && <Pending />}
      {live.problems.isKnown && own.length === 0 && <Empty title="None of these has a problem" />}
      {[...byThing].map(([thing, problems]) => (
        <Section key={thing} title={thing}>
          <Problems problems={problems} />
        </Section>
      ))}
    </Page>
  );
}
