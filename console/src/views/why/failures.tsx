import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { WhyView } from "../../contract";
import { send, v1 } from "../../live/api";
import { useAnswer } from "../../live/use-answer";
import { links } from "../../route/links";
import { sentence, shortTaskId, withoutEscapes } from "../../text/words";
import { Section } from "../../ui/page";
import { RelativeTime } from "../../ui/time";

type Failure = WhyView["failures"][number];

const lastLines = 10;
const firstFailures = 3;

/** The instances that ended, newest first. An exit code seldom explains one, so each has its log. */
export function Failures({ failures }: Pick<WhyView, "failures">): VNode | null {
  const [chosen, setChosen] = useState<string>();
  const [isWhole, setWhole] = useState(false);
  const [newest] = failures;
  if (!newest) return null;
  const open = chosen ?? newest.taskId;
  const shown = isWhole ? failures : failures.slice(0, firstFailures);
  return (
    <Section title="What ended, and what it said last">
      <div class="card">
        {shown.map((failure) => (
          <Ended
            key={failure.taskId}
            failure={failure}
            isOpen={failure.taskId === open}
            onToggle={() => setChosen(failure.taskId === open ? "" : failure.taskId)}
          />
        ))}
        {shown.length < failures.length && (
          <button class="more" onClick={() => setWhole(true)}>
            Show all {failures.length}
          </button>
        )}
      </div>
    </Section>
  );
}

interface EndedProps {
  readonly failure: Failure;
  readonly isOpen: boolean;
  readonly onToggle: () => void;
}

function Ended({ failure: { taskId, node, message, atMs }, isOpen, onToggle }: EndedProps): VNode {
  return (
    <div class="ended">
      <button class="ended-head" aria-expanded={isOpen} onClick={onToggle}>
        <span>{sentence(message)}</span>
        <span class="quiet">
          <span class="mono">{shortTaskId(taskId)}</span> on {node}, <RelativeTime atMs={atMs} />
        </span>
      </button>
      {isOpen && <LastLines task={taskId} />}
    </div>
  );
}

export function LastLines({ task }: { readonly task: string }): VNode {
  const { value, problem } = useAnswer(v1`/tasks/${task}/logs?tail=${lastLines}`, [], readPlain);
  if (value === undefined || value === "") {
    const absence = value === "" ? "It wrote nothing." : sentence(problem ?? "Reading its log");
    return (
      <p class="last-lines quiet" aria-busy={value === undefined && problem === undefined}>
        {absence}
      </p>
    );
  }
  return (
    <div class="last-lines">
      <pre>{value}</pre>
      <a href={links.task(task)}>Whole log</a>
    </div>
  );
}

async function readPlain(path: string, signal: AbortSignal): Promise<string> {
  return withoutEscapes(await (await send(path, { signal })).text()).trimEnd();
}
