import type { FoundLine, LogPage } from "../../contract";
import { messageOf } from "../../text/words";
import type { Question } from "./query";

export interface Findings extends Pick<LogPage, "next" | "reached"> {
  readonly state: "searching" | "paused" | "complete";
  /** The newest first. */
  readonly matches: readonly FoundLine[];
  /** How many of them the reader had before asking for older ones. */
  readonly seen: number;
  /** What the search could not see, in sentences. */
  readonly gaps: readonly string[];
  readonly problem?: string | undefined;
}

export const noFindings: Findings = { state: "searching", matches: [], seen: 0, gaps: [] };

type ReadPage = (query: URLSearchParams, signal: AbortSignal) => Promise<LogPage>;

/** Goes back in time. A page holds what the nodes found in a second, which may be nothing. */
export class LogSearch {
  private stopped = new AbortController();

  constructor(
    private readonly question: Question,
    private readonly read: ReadPage,
    readonly findings: { value: Findings },
  ) {}

  async findOlder(): Promise<void> {
    this.stopped = new AbortController();
    const seen = this.findings.value.matches.length;
    this.update({ state: "searching", seen, problem: undefined });
    try {
      while (this.findings.value.state === "searching") await this.readPage();
    } catch (error) {
      const problem = this.stopped.signal.aborted ? undefined : messageOf(error);
      this.update({ state: "paused", problem });
    }
  }

  stop(): void {
    this.stopped.abort();
  }

  private async readPage(): Promise<void> {
    const { matches, seen, gaps, next: cursor } = this.findings.value;
    const wanted = seen + this.question.matchesAtOnce - matches.length;
    const query = new URLSearchParams({ ...this.question.query, limit: String(wanted) });
    if (cursor !== undefined) query.set("cursor", cursor);
    const page = await this.read(query, this.stopped.signal);
    const unfinished = page.lines.length < wanted ? "searching" : "paused";
    this.update({
      state: page.next === undefined ? "complete" : unfinished,
      matches: [...matches, ...page.lines],
      gaps: [...new Set([...gaps, ...page.gaps.map(({ message }) => message)])],
      next: page.next,
      reached: page.reached,
    });
  }

  private update(change: Partial<Findings>): void {
    this.findings.value = { ...this.findings.value, ...change };
  }
}
