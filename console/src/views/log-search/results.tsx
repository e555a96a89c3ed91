import type { VNode } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { FoundLine } from "../../contract";
import type { LogSearchFields } from "../../route/links";
import { counted } from "../../text/amounts";
import { formatInstant, formatMoment } from "../../text/times";
import { sentence, withoutEscapes } from "../../text/words";
import { Callout } from "../../ui/page";
import { patternOf } from "../logs/log-book";
import { marked, Source } from "../logs/log-view";
import { excerptOf, type PassageLine, passagesOf } from "./passages";
import type { Findings, LogSearch } from "./search";

interface ResultsProps {
  readonly search: LogSearch;
  readonly fields: Required<LogSearchFields>;
}

export function Results({ search, fields }: ResultsProps): VNode {
  useEffect(() => {
    void search.findOlder();
    return () => search.stop();
  }, [search]);
  const findings = search.findings.value;
  const { state, matches, gaps, problem } = findings;
  const isSearching = state === "searching";
  const goOn = problem === undefined ? "Show older" : "Try again";
  return (
    <>
      {problem !== undefined && <SearchProblem text={problem} />}
      {gaps.length > 0 && <Gaps gaps={gaps} />}
      <div class="toolbar">
        <p class="quiet" role="status" aria-busy={isSearching}>
          {progressOf(findings)}
        </p>
        {state !== "complete" && (
          <button
            class="toolbar-end"
            onClick={() => (isSearching ? search.stop() : void search.findOlder())}
          >
            {isSearching ? "Stop" : goOn}
          </button>
        )}
      </div>
      {matches.length > 0 && <Matches findings={findings} fields={fields} />}
    </>
  );
}

export function SearchProblem({ text }: { readonly text: string }): VNode {
  return (
    <div role="alert">
      <Callout tone="bad" title={sentence(text)} />
    </div>
  );
}

const firstGaps = 3;

function Gaps({ gaps }: Pick<Findings, "gaps">): VNode {
  const all = gaps.map((gap) => <p>{sentence(gap)}</p>);
  return (
    <Callout tone="warn" title="Lines may be missing.">
      {all.slice(0, firstGaps)}
      {all.length > firstGaps && (
        <details>
          <summary>{all.length - firstGaps} more</summary>
          {all.slice(firstGaps)}
        </details>
      )}
    </Callout>
  );
}

function progressOf({ state, matches, reached }: Findings): string {
  const found = counted(matches.length, "matching line");
  if (state === "complete")
    return matches.length > 0
      ? `${found} in all.`
      : "No line matches. The text must stand in one line, exactly as you typed it.";
  const back = reached === undefined ? "so far" : `back to ${formatMoment(Date.parse(reached))}`;
  return `${found} ${back}.${state === "searching" ? " Searching…" : ""}`;
}

interface MatchesProps extends Pick<ResultsProps, "fields"> {
  readonly findings: Findings;
}

function Matches({ findings: { state, matches, seen }, fields }: MatchesProps): VNode {
  const { grep, ignoreCase, context } = fields;
  const pattern = grep === "" ? undefined : patternOf(grep, ignoreCase === "true" ? "i" : "");
  const passages =
    Number(context) > 0
      ? passagesOf(matches)
      : [matches.map((match) => ({ ...match, isMatch: true })).reverse()];
  const frame = useRef<HTMLDivElement>(null);
  // Older lines arrive above. The reader goes on at the newest match that they have not seen.
  useLayoutEffect(() => {
    const [box, next] = [frame.current, matches[seen]];
    const line = next && document.getElementById(idOf(next));
    if (box && line) box.scrollTop = line.offsetTop - box.clientHeight / 3;
  }, [matches[0], matches.length]);
  // The last page takes away the button that had the focus.
  useEffect(() => {
    if (seen > 0 && document.activeElement === document.body) frame.current?.focus();
  }, [state]);
  return (
    <div
      class="card log found"
      role="log"
      aria-label="Lines"
      aria-live="off"
      tabIndex={0}
      ref={frame}
    >
      {passages.map((lines) => (
        <div class="passage">
          {lines.map((line) => (
            <Line key={idOf(line)} line={line} pattern={pattern} />
          ))}
        </div>
      ))}
    </div>
  );
}

function idOf({ task, time }: Pick<FoundLine, "task" | "time">): string {
  return `${task}@${time}`;
}

interface LineProps {
  readonly line: PassageLine;
  readonly pattern: RegExp | undefined;
}

function Line({ line, pattern }: LineProps): VNode {
  const { time, task, node, stream, isMatch } = line;
  const [isWhole, setWhole] = useState(false);
  const whole = withoutEscapes(line.text);
  const excerpt = excerptOf(whole, pattern ? whole.search(pattern) : 0);
  const text = isWhole ? whole : excerpt;
  return (
    <div id={idOf(line)} class={`log-line ${stream} ${isMatch ? "" : "quiet"}`}>
      <time class="log-time" title={time}>
        {formatInstant(Date.parse(time))}
      </time>
      <Source task={task} node={node} isNamed />
      <span class="log-text">
        {pattern ? marked(text.split(pattern)) : text}
        {excerpt !== whole && (
          <button onClick={() => setWhole(!isWhole)}>
            {isWhole ? "Show less" : `Show all ${counted(whole.length, "character")}`}
          </button>
        )}
      </span>
    </div>
  );
}
