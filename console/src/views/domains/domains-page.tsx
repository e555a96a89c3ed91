import type { VNode } from "preact";
import { placeOf } from "../../contract";
import { live } from "../../live/cluster";
import { may } from "../../live/session";
import { matchesWords } from "../../text/words";
import { filterText } from "../../ui/filter";
import { ListPage } from "../../ui/list-page";
import { isInChosenScope } from "../../ui/scope-choice";
import { DomainTable } from "./domain-table";

export function DomainsPage(): VNode {
  const domains = live.domains.list.value
    .filter(({ service }) => isInChosenScope(live.services.get(service)?.spec ?? {}))
    .filter((one) => matchesWords(`${placeOf(one)} ${one.service}`, filterText()));
  return (
    <ListPage
      title="Domains"
      role="services"
      maySee={may("services")}
      collection={live.domains}
      hasScopes
      matches={domains.length}
      firstLines={
        'cluster.addLoadBalancer("front");\ncluster.addService("web", { image: "nginx:stable", port: 80, domains: ["example.org"] });'
      }
    >
      <DomainTable domains={domains} />
    </ListPage>
  );
}
