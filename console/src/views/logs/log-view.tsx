import type { ComponentChildren, VNode } from "preact";
import { useMemo } from "preact/hooks";
import { links } from "../../route/links";
import { queryValue } from "../../route/router";
import { counted, formatNumber } from "../../text/amounts";
import { formatClock } from "../../text/times";
import { sentence, shortTaskId } from "../../text/words";
import { Status } from "../../ui/badge";
import { Filter, filterText } from "../../ui/filter";
import { hueAt, indexOfName } from "../../ui/hue";
import type { Standing } from "../../ui/tone";
import { filterLines, type KeptLine, patternOf } from "./log-book";
import type { Log } from "./use-log";
import { useTail } from "./use-tail";

const linesDrawn = 1000;

const standings: Readonly<Record<Log["state"], Standing>> = {
  connecting: { tone: "warn", label: "Connecting" },
  live: { tone: "good", label: "Following" },
  broken: { tone: "bad", label: "Not available" },
  complete: { tone: "idle", label: "Complete" },
};

interface LogViewProps {
  readonly log: Log;
  /** Each line names its task. */
  readonly isMerged?: boolean;
  /** More controls beside the filter. */
  readonly children?: ComponentChildren;
}

export function LogView({ log, isMerged = false, children }: LogViewProps): VNode {
  const { items: lines, isHeld, release, scroller } = useTail(log.lines);
  const wanted = filterText();
  const filter = { text: wanted, task: queryValue("task"), stream: queryValue("stream") };
  const matching = filterLines(lines, filter);
  return (
    <>
      <div class="toolbar">
        <Filter label="Filter lines" />
        {children}
        <span class="toolbar-end">
          {isHeld && lines !== log.lines ? (
            <button onClick={release}>Follow new lines</button>
          ) : (
            <Status {...standings[log.state]} />
          )}
        </span>
      </div>
      <div
        class="card log"

        role="log"
        aria-label="Lines"
        aria-live="off"
        tabIndex={0}
        {...scroller}
      >
        {matching.slice(-linesDrawn).map((line) => (
          <Line key={line.number} line={line} wanted={wanted} isMerged={isMerged} />
        ))}
        {matching.length === 0 && <p class="pending">{whyNoLines(log)}</p>}
      </div>
      <p class="quiet">{footnote(log, matching.length, lines.length)}</p>
    </>
  );
}

function whyNoLines({ lines, state, problem }: Log): string {
  if (lines.length > 0) return "No line has this exact text. The filter also holds for new lines.";
  if (problem !== undefined) return sentence(problem);
  return state === "complete" ? "There was no output." : "No output yet.";
}

function footnote({ problem, sources }: Log, matching: number, all: number): string {
  const unread = sources?.tasks.find((one) => one.problem !== undefined);
  const leftOut = sources?.leftOut ?? 0;
  return [
    matching === all
      ? counted(all, "line")
      : `${formatNumber(matching)} of ${counted(all, "line")}`,
    matching > linesDrawn && `the last ${formatNumber(linesDrawn)} are shown`,
    leftOut > 0 && `${counted(leftOut, "more instance")} not followed`,
    unread && `${shortTaskId(unread.task)} on ${unread.node}: ${unread.problem ?? ""}`,
    all > 0 && problem,
  ]
    .filter((part) => typeof part === "string")
    .join(" · ");
}

interface LineProps {
  readonly line: KeptLine;
  readonly wanted: string;
  readonly isMerged: boolean;
}

/** Returns the same element while nothing changes, so that Preact skips the line. */
function Line({ line, wanted, isMerged }: LineProps): VNode {
  return useMemo(() => {
    const { text, origin } = line;
    return (
      <div class={`log-line ${origin?.stream ?? ""}`}>
        {origin && <span class="log-time">{formatClock(origin.atMs)}</span>}
        {origin && isMerged && <Source task={origin.task} node={origin.node} />}
        <span class="log-text">
          {wanted === "" ? text : marked(text.split(patternOf(wanted, "i")))}
        </span>
      </div>
    );
  }, [line, wanted]);
}

interface SourceProps {
  readonly task: string;
  readonly node: string;
  /** It also names the service or the job. */
  readonly isNamed?: boolean;
}

export function Source({ task, node, isNamed = false }: SourceProps): VNode {
  return (
    <a
      class="log-source"
      href={links.task(task)}
      tabIndex={-1}
      style={{ "--hue": hueAt(indexOfName(task)) }}
    >
      {isNamed && task.replace(/\..*/, " ")}
      {node} {shortTaskId(task).slice(0, 4)}
    </a>
  );
}

/** Highlights the parts with an odd index. */
export function marked(parts: readonly string[]): ComponentChildren {
  return parts.map((part, index) => (index % 2 === 1 ? <mark>{part}</mark> : part));
}
