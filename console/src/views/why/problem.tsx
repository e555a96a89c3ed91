import type { VNode } from "preact";
import type { StandingProblem } from "../../contract";
import { sentence, withoutEscapes } from "../../text/words";
import { Callout } from "../../ui/page";
import { problemStanding } from "../../ui/tone";
import { linesOfProblem, pageOfCommand } from "./problem-text";

/** The whole message, of which the overview has only the beginning. */
export function ProblemCallout({ problem }: { readonly problem: StandingProblem }): VNode {
  const { tone, label } = problemStanding(problem);
  return (
    <Callout tone={tone} title={label}>
      {linesOfProblem(sentence(withoutEscapes(problem.message))).map((parts) => (
        <p>{parts.map((part, index) => (index % 2 === 1 ? <Command text={part} /> : part))}</p>
      ))}
    </Callout>
  );
}

function Command({ text }: { readonly text: string }): VNode {
  const href = pageOfCommand(text);
  return <code>{href === undefined ? text : <a href={href}>{text}</a>}</code>;
}
