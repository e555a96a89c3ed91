import type { VNode } from "preact";
import { placeOf, type ServiceView } from "../../contract";
import { live } from "../../live/cluster";
import { may } from "../../live/session";
import { links } from "../../route/links";
import { formatCpus, formatSize } from "../../text/amounts";
import { matchesWords, sentence } from "../../text/words";
import { filterText } from "../../ui/filter";
import { ListPage } from "../../ui/list-page";
import { Meter } from "../../ui/meter";
import { isInChosenScope } from "../../ui/scope-choice";
import { type Column, Table } from "../../ui/table";
import { compareTones } from "../../ui/tone";
import { BriefDomain } from "../domains/domain-table";
import { domainsOf } from "../domains/domains-of";
import { State } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { standingsOf } from "../problems/standing";
import { serviceStanding, wantedInstances } from "./standing";

const standingOf = (service: ServiceView) =>
  standingsOf(serviceStanding(service), problemsOf("service", service.spec.name))[0];

const domainsShown = 3;
const ofDomains: Column<ServiceView> = { title: "Domains", cell: domainLinks };

const columns: readonly Column<ServiceView>[] = [
  { title: "Service", cell: ({ spec }) => <a href={links.service(spec.name)}>{spec.name}</a> },
  {
    title: "State",
    cell: (service) => (
      <State own={serviceStanding(service)} problems={problemsOf("service", service.spec.name)} />
    ),
  },
  { title: "Healthy", cell: healthyMeter },
  ofDomains,
  { title: "Image", cell: ({ spec }) => <span class="mono image">{spec.image}</span> },
  { title: "Each", cell: ({ spec }) => `${formatCpus(spec.cpus)}, ${formatSize(spec.memMiB)}` },
  {
    title: "Why",
    kind: "prose",
    cell: (service) => standingOf(service).tone !== "good" && sentence(standingOf(service).summary),
  },
];

function healthyMeter(service: ServiceView): VNode {
  const wanted = wantedInstances(service);
  const text = `${service.healthy} of ${wanted}`;
  return <Meter value={service.healthy} max={wanted} text={text} tone="good" />;
}

function domainLinks({ spec }: ServiceView): VNode {
  const domains = domainsOf(spec.name, live.domains.list.value);
  return (
    <>
      {domains.slice(0, domainsShown).map((domain) => (
        <BriefDomain domain={domain} />
      ))}
      {domains.length > domainsShown && (
        <a href={links.service(spec.name)}>{domains.length - domainsShown} more</a>
      )}
    </>
  );
}

function searchedText({ spec }: ServiceView): string {
  const domains = domainsOf(spec.name, live.domains.list.value).map(placeOf);
  return [spec.name, spec.image, ...domains].join(" ");
}

export function ServicesPage(): VNode {
  const services = live.services.list.value
    .filter(({ spec }) => isInChosenScope(spec))
    .filter((service) => filterText() === "" || matchesWords(searchedText(service), filterText()))
    .sort((a, b) => compareTones(standingOf(a).tone, standingOf(b).tone));
  const shown = columns.filter((column) => column !== ofDomains || live.domains.size > 0);
  return (
    <ListPage
      title="Services"
      maySee={may("services")}
      collection={live.services}
      hasScopes
      matches={services.length}
      firstLines={'cluster.addService("web", { image: "nginx:stable", instances: 3, port: 80 });'}
    >
      <Table label="Services" columns={shown} rows={services} keyOf={({ spec }) => spec.name} />
    </ListPage>
  );
}
