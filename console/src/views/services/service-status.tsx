import type { VNode } from "preact";
import type { ServiceVersionView, ServiceView, WhyView } from "../../contract";
import { v1 } from "../../live/api";
import { live } from "../../live/cluster";
import { useAnswer } from "../../live/use-answer";
import { serviceCall } from "../../program/calls";
import { Program } from "../../program/program";
import { links } from "../../route/links";
import { counted } from "../../text/amounts";
import { sentence } from "../../text/words";
import { Callout, Section } from "../../ui/page";
import { DomainTable } from "../domains/domain-table";
import { domainsOnPageOf } from "../domains/domains-of";
import { UsageCharts } from "../usage/usage";
import { Failures } from "../why/failures";
import { ProblemCallout } from "../why/problem";
import { Refusals } from "../why/refusals";
import { useHistory } from "./history";
import { suggestEdits } from "./suggestion";
import { Promote, RollBack } from "./service-actions";
import { furtherProblems, serviceStanding, serviceSummary, wayBack } from "./standing";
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
      <UsageCharts of="services" name={name} history={history} />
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

interface VerdictProps {
  readonly service: ServiceView;
  readonly history: readonly ServiceVersionView[];
}

/** A green verdict below a problem would contradict it. */
function Verdicts({ service, history }: VerdictProps): VNode {
  const problems = furtherProblems(service, live.problems.list.value);
  const isContradicted = problems.length > 0 && serviceStanding(service).tone === "good";
  return (
    <>
      {problems.map((problem) => (
        <ProblemCallout problem={problem} />
      ))}
      {!isContradicted && <Verdict service={service} history={history} />}
    </>
  );
}

function Verdict({ service, history }: VerdictProps): VNode {
  const { tone } = serviceStanding(service);
  const { canary, phase, step, rolledBack } = service;
  const isUnsettled = phase !== "running" && phase !== "unreadable" && !rolledBack;
  const to = isUnsettled ? wayBack(service, history) : undefined;
  const image = history.find(({ version }) => version === to)?.image;
  const actions = (
    <>
      {to !== undefined && (
        <RollBack service={service} to={to} image={image} isPrimary={tone === "bad"} />
      )}
      {canary && tone !== "bad" && <Promote service={service} />}
    </>
  );
  return (
    <Callout tone={tone} title={sentence(serviceSummary(service))} actions={actions}>
      <Impact service={service} />
      {step && (
        <p>
          <a href={step.run === undefined ? links.job(step.job) : links.run(step.job, step.run)}>
            See job {step.job}
          </a>
        </p>
      )}
    </Callout>
  );
}

/** The effect of the trouble on the service's clients. */
function Impact({ service }: Pick<VerdictProps, "service">): VNode | null {
  const { healthy, updated, rolledBack, fallback } = service;
  if (rolledBack)
    return (
      <p>
        The last good version runs again. Correct the program if it still has the one that failed.
        This notice ends with the next deploy of the service, or after an hour.
      </p>
    );
  if (serviceStanding(service).tone !== "bad") return null;
  if (healthy === 0) return <p>No instance is healthy, so the service is down.</p>;
  return (
    <p>
      Still serving: {counted(healthy, "healthy instance")}
      {updated === 0 && " of the old version"}.
      {fallback !== undefined && " If this goes on, Covey rolls back by itself."}
    </p>
  );
}
