import type { VNode } from "preact";
import type { ServiceView } from "../../contract";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { formatCpus, formatSize } from "../../text/amounts";
import { Absent } from "../../ui/absent";
import { Page } from "../../ui/page";
import { ScopeFact } from "../../ui/scope-choice";
import { ServiceLogs } from "../logs/logs";
import { Problems } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { standingsOf } from "../problems/standing";
import { Change } from "./change";
import { EndedInstances } from "./ended-instances";
import { History } from "./history";
import { Restart } from "./service-actions";
import { ServiceStatus } from "./service-status";
import { serviceStanding, wantedInstances } from "./standing";

const list = { label: "Services", href: links.services };

interface ServicePageProps {
  readonly name: string;
  readonly tab: string | undefined;
}

export function ServicePage({ name, tab }: ServicePageProps): VNode {
  const service = live.services.get(name);
  const problems = problemsOf("service", name);
  if (!service)
    return (
      <Absent kind="service" name={name} list={list} isKnown={live.services.isKnown}>
        <Problems problems={problems} />
      </Absent>
    );
  return (
    <Page
      title={name}
      trail={[list]}
      standing={standingsOf(serviceStanding(service), problems)[0]}
      facts={<Facts service={service} />}
      actions={service.phase !== "unreadable" && <Restart service={service} />}
      tabs={[
        { label: "Status", href: links.service(name) },
        { label: "Logs", href: links.service(name, "logs") },
        { label: "History", href: links.service(name, "history") },
        { label: "Change", href: links.service(name, "change") },
      ]}
    >
      <Tab service={service} tab={tab} />
    </Page>
  );
}

function Tab({ service, tab }: { readonly service: ServiceView; readonly tab: unknown }): VNode {
  switch (tab) {
    case "logs":
      return (
        <>
          <ServiceLogs name={service.spec.name} />
          <EndedInstances name={service.spec.name} />
        </>
      );
    case "history":
      return <History service={service} />;
    case "change":
      return <Change service={service} />;
    default:
      return <ServiceStatus service={service} />;
  }
}

function Facts({ service }: { readonly service: ServiceView }): VNode {
  const { image, cpus, memMiB, scope, volumes = [] } = service.spec;
  return (
    <>
      <span class="mono">{image}</span>
      <span>
        {service.healthy} healthy, {wantedInstances(service)} wanted
      </span>
      <span>
        {formatCpus(cpus)} and {formatSize(memMiB)} each
      </span>
      <ScopeFact scope={scope} list={links.services} />
      {[...new Set(volumes.map(({ volume }) => volume))].map((volume) => (
        <span>
          volume <a href={links.volume(volume)}>{volume}</a>
        </span>
      ))}
    </>
  );
}
