import type { VNode } from "preact";
import type { AttemptView, RunView } from "../../contract";
import { v1 } from "../../live/api";
import { connections } from "../../live/cluster";
import { links } from "../../route/links";
import { queryValue } from "../../route/router";
import { shortTaskId } from "../../text/words";
import { Choice, filterText } from "../../ui/filter";
import { linesKept } from "./log-book";
import { LogView } from "./log-view";
import { readLines, readText, useLog } from "./use-log";

const tailOfEachInstance = 100;
const tailOfOneTask = 1000;

export function ServiceLogs({ name }: { readonly name: string }): VNode {
  const log = useLog(v1`/services/${name}/lines?tail=${tailOfEachInstance}`, readLines);
  const instances = new Map(
    log.sources?.tasks.map(({ task, node }) => [task, `${shortTaskId(task)} on ${node}`]),
  );
  // The chosen instance may have ended since. It must stay in the list while it filters.
  const chosen = queryValue("task");
  if (chosen !== "" && !instances.has(chosen)) instances.set(chosen, shortTaskId(chosen));
  return (
    <LogView log={log} isMerged>
      <Choice label="Instance" parameter="task" options={[["", "All instances"], ...instances]} />
      <StreamChoice />
      <a href={links.logs({ name, grep: filterText(), ignoreCase: "true" })}>
        Search the last week
      </a>
    </LogView>
  );
}

export function TaskLogs({ id }: { readonly id: string }): VNode {
  const log = useLog(v1`/tasks/${id}/lines?tail=${tailOfOneTask}`, readLines);
  return (
    <LogView log={log}>
      <StreamChoice />
    </LogView>
  );
}

interface OutputProps {
  readonly run: RunView;
  readonly attempt: AttemptView;
}

export function AttemptOutput({ run, attempt: { number, part, state } }: OutputProps): VNode {
  const query = new URLSearchParams({
    follow: "true",
    tail: String(linesKept),
    attempt: String(number),
    ...(part !== undefined && { part }),
  });
  const path = `${v1`/jobs/${run.job}/runs/${run.id}/output`}?${query.toString()}`;
  return <LogView log={useLog(path, readText, `${state} ${connections.value}`)} />;
}

function StreamChoice(): VNode {
  const options = [
    ["", "Both streams"],
    ["stdout", "stdout"],
    ["stderr", "stderr"],
  ] as const;
  return <Choice label="Stream" parameter="stream" options={options} />;
}
