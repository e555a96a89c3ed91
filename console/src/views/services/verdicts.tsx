import type { VNode } from "preact";
import type { ServiceVersionView, ServiceView, StandingProblem } from "../../contract";
import { links } from "../../route/links";
import { counted } from "../../text/amounts";
import { sentence, shortVersion } from "../../text/words";
import { Callout } from "../../ui/page";
import { type Addition, Problems } from "../problems/problems";
import { problemsOf } from "../problems/problems-of";
import { addsTo, inOrderFor, sameAs } from "../problems/standing";
import { Promote, RollBack } from "./service-actions";
import { serviceStanding, takenBackBy, wayBack } from "./standing";

interface VerdictProps {
  readonly service: ServiceView;
  readonly history: readonly ServiceVersionView[];
}

/** The service's problems and its state, each with the buttons that may end it. */
export function Verdicts(props: VerdictProps): VNode {
  const { service } = props;
  const problems = problemsOf("service", service.spec.name);
  const own = serviceStanding(service);
  const [actions, details] = [<Actions {...props} />, <Details service={service} />];
  const add = (problem: StandingProblem): Addition | undefined => {
    if (problem === sameAs(own, problems)) return { actions, details, isBrief: true };
    const needsButton = problem.cause === "requests-fail" && !isUnsettled(service);
    return needsButton ? { actions: <WayBack {...props} isPrimary /> } : undefined;
  };
  return (
    <>
      <Problems problems={inOrderFor(own, problems)} add={add} />
      {addsTo(own, problems) && (
        <Callout tone={own.tone} title={sentence(own.summary)} actions={actions}>
          {details}
        </Callout>
      )}
      <AfterRollback {...props} />
    </>
  );
}

function isUnsettled({ phase, rolledBack }: ServiceView): boolean {
  return phase !== "running" && phase !== "unreadable" && !rolledBack;
}

function Actions(props: VerdictProps): VNode {
  const { service } = props;
  const isBad = serviceStanding(service).tone === "bad";
  return (
    <>
      {isUnsettled(service) && <WayBack {...props} isPrimary={isBad} />}
      {service.canary && !isBad && <Promote service={service} />}
    </>
  );
}

function WayBack(props: VerdictProps & { readonly isPrimary: boolean }): VNode | null {
  const { service, history, isPrimary } = props;
  const to = wayBack(service, history);
  const image = history.find(({ version }) => version === to)?.image;
  return to === undefined ? null : <RollBack {...{ service, to, image, isPrimary }} />;
}

function Details({ service }: Pick<VerdictProps, "service">): VNode {
  const { step } = service;
  return (
    <>
      <Impact service={service} />
      {step && (
        <p>
          <a href={step.run === undefined ? links.job(step.job) : links.run(step.job, step.run)}>
            See job {step.job}
          </a>
        </p>
      )}
    </>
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

/** The cluster does not see the program, so only a later change of the service ends this notice. */
function AfterRollback({ service, history }: VerdictProps): VNode | null {
  const from = service.rolledBack ? undefined : takenBackBy(0, history);
  if (from === undefined) return null;
  return (
    <Callout
      tone="idle"
      title="The last change was a rollback, so the cluster may differ from your program."
    >
      <p>
        If the program still has version <code>{shortVersion(from)}</code> ({history[1]?.image}),
        the next <code>covey deploy</code> brings that back.
      </p>
    </Callout>
  );
}
