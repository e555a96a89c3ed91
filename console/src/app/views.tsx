import type { VNode } from "preact";
import { links, segmentsOf } from "../route/links";
import { Empty, Page } from "../ui/page";
import { ActivityPage } from "../views/activity/activity-page";
import { DomainsPage } from "../views/domains/domains-page";
import { JobPage } from "../views/jobs/job-page";
import { JobsPage } from "../views/jobs/jobs-page";
import { RunPage } from "../views/jobs/run-page";
import { LogSearchPage } from "../views/log-search/log-search-page";
import { NodePage } from "../views/nodes/node-page";
import { NodesPage } from "../views/nodes/nodes-page";
import { OverviewPage } from "../views/overview/overview-page";
import { ProblemsPage } from "../views/problems/problems-page";
import { RolesPage } from "../views/roles/roles-page";
import { ServicePage } from "../views/services/service-page";
import { ServicesPage } from "../views/services/services-page";
import { TaskPage } from "../views/tasks/task-page";
import { VolumePage } from "../views/volumes/volume-page";
import { VolumesPage } from "../views/volumes/volumes-page";
import { WhatIfPage } from "../views/what-if/what-if-page";

type Area = (rest: readonly (string | undefined)[]) => VNode | undefined;

/** By the first segment of the path. Keys make a page forget what it held for another name. */
const areas = new Map<string | undefined, Area>([
  [undefined, () => <OverviewPage />],
  ["nodes", ([name]) => (name ? <NodePage key={name} name={name} /> : <NodesPage />)],
  [
    "services",
    ([name, tab]) => (name ? <ServicePage key={name} name={name} tab={tab} /> : <ServicesPage />),
  ],
  ["problems", () => <ProblemsPage />],
  ["domains", () => <DomainsPage />],
  ["tasks", ([id, tab]) => (id ? <TaskPage key={id} id={id} tab={tab} /> : undefined)],
  [
    "jobs",
    ([name, , run]) => {
      if (!name) return <JobsPage />;
      if (!run) return <JobPage key={name} name={name} />;
      return <RunPage key={`${name}/${run}`} name={name} id={run} />;
    },
  ],
  ["volumes", ([name]) => (name ? <VolumePage key={name} name={name} /> : <VolumesPage />)],
  ["what-if", () => <WhatIfPage />],
  ["roles", ([name]) => <RolesPage chosen={name} />],
  ["logs", () => <LogSearchPage />],
  ["activity", () => <ActivityPage />],
]);

export function viewAt(path: string): VNode {
  const segments = segmentsOf(path);
  return (segments && areas.get(segments[0])?.(segments.slice(1))) ?? <NoSuchPage />;
}

function NoSuchPage(): VNode {
  return (
    <Page title="No such page">
      <Empty title="The console has no page at this address">
        <p>
          Go to the <a href={links.overview}>overview</a>, or press <kbd>/</kbd> to search.
        </p>
      </Empty>
    </Page>
  );
}
