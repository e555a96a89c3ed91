import type { VNode } from "preact";
import type { ServiceView, WhyView } from "../../contract";
import { v1 } from "../../live/api";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { serviceCall } from "../../program/calls";
import { Program } from "../../program/program";
import { Section } from "../../ui/page";
import { DomainTable } from "../domains/domain-table";
import { domainsOnPageOf } from "../domains/domains-of";
import { problemsOf } from "../problems/problems-of";
import { UsageCharts } from "../usage/usage";
import { Failures } from "../why/failures";
import { Refusals } from "../why/refusals";
import { useHistory } from "./history";
import { suggestEdits } from "./suggestion";
import { serviceStanding } from "./standing";
import { Verdicts } from "./verdicts";
import { Versions } from "./versions";

/** Says what is the matter, then shows the instances, the evidence and the way out. */
export function ServiceStatus({ service }: { readonly service: ServiceView }): VNode {
  const { name } = service.spec;
  const endedCount = [...live.ended.values()].filter((task) => task.service === name).length;
  const why = useAnswer<WhyView>(v1`/services/${name}/why`, [service, endedCount]).value;
  const history = useHistory(service).value ?? [];
  // A rollback makes the scheduler forget the evidence, so the record of the rollback keeps it.
  const { refusals = [], failures = [] } =
    (service.problem === undefined ? service.rolledBack : undefined) ?? why ?? {};
  const edits = suggestEdits(service, { refusals, failures }, history);
  const hasIncident = problemsOf("service", name).some(({ cause }) => cause === "requests-fail");
  const hasEvidence = refusals.length > 0 || failures.length > 0;
  return (
    <>
      <Verdicts service={service} history={history} />
      {hasEvidence && serviceStanding(service).tone !== "good" ? (
        <>
          <div class="columns">
            <Refusals refusals={refusals} />
            <Failures failures={failures} />
            {edits && (
              <Section title="What to change">
                <Program call={serviceCall(service)} edits={edits} />
              </Section>
            )}
          </div>
          <Versions service={service} history={history} />
        </>
      ) : (
        <>
          <Versions service={service} history={history} />
          <Failures failures={failures} />
        </>
      )}
      <Domains service={service} />
      <UsageCharts
        of="services"
        name={name}
        history={history}
        usual={hasIncident ? "hour" : "week"}
      />
    </>
  );
}

function Domains({ service }: { readonly service: ServiceView }): VNode | null {
  const domains = domainsOnPageOf(service, live.domains.list.value);
  if (domains.length === 0) return null;
  return (
    <Section title="Domains">
      <DomainTable domains={domains} of={service.spec.name} />
    </Section>
  );
}
