/** Every page shows the standing problems of its thing by `Problems`, and every list by `State`. */
import type { ComponentChildren, VNode } from "preact";
import { keyOf, type StandingProblem } from "../../contract";
import { live } from "../../live/cluster";
import { links } from "../../route/links";
import { sentence, withoutEscapes } from "../../text/words";
import { Status } from "../../ui/badge";
import { Callout } from "../../ui/page";
import { linesOfProblem, pageOfCommand } from "./problem-text";
import { problemStanding, standingsOf, type Summed } from "./standing";

/** The part of a problem's box that only its page knows. */
export interface Addition {
  readonly actions?: ComponentChildren;
  readonly details?: ComponentChildren;
  /** The page lays out the evidence itself, so the box has only the headline. */
  readonly isBrief?: boolean;
}

interface ProblemsProps {
  readonly problems: readonly StandingProblem[];
  readonly add?: (problem: StandingProblem) => Addition | undefined;
}

export function Problems({ problems, add }: ProblemsProps): VNode {
  return (
    <>
      {problems.map((problem) => (
        <Problem key={keyOf.problems(problem)} problem={problem} {...add?.(problem)} />
      ))}
    </>
  );
}

function Problem(props: Addition & { readonly problem: StandingProblem }): VNode {
  const { problem, actions, details, isBrief } = props;
  const { member, message, brief } = problem;
  const { tone, label } = problemStanding(problem);
  const headline = isBrief ? brief : undefined;
  const lines = headline ? [] : linesOfProblem(sentence(withoutEscapes(message)));
  const title = member === undefined ? label : `${label}: member ${member}`;
  return (
    <Callout tone={tone} title={headline ? sentence(headline) : title} actions={actions}>
      {lines.map((parts) => (
        <p>{parts.map((part, index) => (index % 2 === 1 ? <Command text={part} /> : part))}</p>
      ))}
      {details}
    </Callout>
  );
}

function Command({ text }: { readonly text: string }): VNode {
  const href = pageOfCommand(text, pageOfWorkload);
  const isLink = href !== undefined && href !== location.pathname;
  return <code>{isLink ? <a href={href}>{text}</a> : text}</code>;
}

function pageOfWorkload(name: string, tab?: "logs"): string | undefined {
  if (live.services.get(name)) return links.service(name, tab);
  return live.jobs.get(name) && links.job(name);
}

const statesShown = 3;

interface StateProps extends Pick<ProblemsProps, "problems"> {
  readonly own: Summed;
}

export function State({ own, problems }: StateProps): VNode {
  const all = standingsOf(own, problems).filter(
    ({ label }, at, others) => others.findIndex((one) => one.label === label) === at,
  );
  return (
    <span class="states">
      {all.slice(0, statesShown).map(({ tone, label }) => (
        <Status tone={tone} label={label} />
      ))}
      {all.length > statesShown && <span class="quiet">and {all.length - statesShown} more</span>}
    </span>
  );
}
