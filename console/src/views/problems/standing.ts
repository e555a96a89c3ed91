/** Only the master says what is wrong. A thing's own view says only what it is doing. */
import { causesFirst, type StandingProblem } from "../../contract";
import { links } from "../../route/links";
import { capitalized } from "../../text/words";
import { compareTones, type Standing } from "../../ui/tone";

export interface Summed extends Standing {
  /** One sentence. */
  readonly summary: string;
}

export function problemStanding(problem: StandingProblem): Summed {
  const { severity, cause, member, message, brief = message } = problem;
  const words = cause.replaceAll(/(?<!^self)-/g, " ").replace(/\bdns\b/, "DNS");
  return {
    tone: severity === "error" ? "bad" : "warn",
    label: capitalized(words.replace(/\bconsul\b/, "Consul")),
    summary: member === undefined ? brief : `member ${member}: ${brief}`,
  };
}

function rankOf(kind: string): number {
  const rank = causesFirst.findIndex((one) => one === kind);
  return rank < 0 ? causesFirst.length : rank;
}

/** The most urgent first. Among equals, causes such as a lost node come before their effects. */
export function byUrgency(a: Standing & { kind: string }, b: Standing & { kind: string }): number {
  return compareTones(a.tone, b.tone) || rankOf(a.kind) - rankOf(b.kind);
}

/** The stream gives the master's list in no order. */
export function urgentFirst(problems: readonly StandingProblem[]): StandingProblem[] {
  const ranked = (one: StandingProblem) => ({ ...problemStanding(one), kind: one.kind });
  return problems.toSorted((a, b) => byUrgency(ranked(a), ranked(b)));
}

/** The problem that says the same as the thing's own state. */
export function sameAs(
  { label, summary }: Summed,
  problems: readonly StandingProblem[],
): StandingProblem | undefined {
  return (
    problems.find((one) => problemStanding(one).label === label) ??
    problems.find(({ message, brief }) => summary === message || summary === brief)
  );
}

/** A green state beside a problem would contradict it. */
export function addsTo(own: Summed, problems: readonly StandingProblem[]): boolean {
  return problems.length === 0 || (own.tone !== "good" && !sameAs(own, problems));
}

/** Among equally urgent problems, the one that is the thing's state leads, such as `lost`. */
export function inOrderFor(own: Summed, problems: readonly StandingProblem[]): StandingProblem[] {
  const same = sameAs(own, problems);
  return urgentFirst(problems.toSorted((a, b) => Number(b === same) - Number(a === same)));
}

/** Lists a thing's states, the most urgent first. */
export function standingsOf(
  own: Summed,
  problems: readonly StandingProblem[],
): [Summed, ...Summed[]] {
  const [first = own, ...others] = [
    ...inOrderFor(own, problems).map(problemStanding),
    ...(addsTo(own, problems) ? [own] : []),
  ].sort((a, b) => compareTones(a.tone, b.tone));
  return [first, ...others];
}

/** The page that shows the whole problem. Things without a page of their own share one. */
export function pageOfProblem({ kind, name, cause }: StandingProblem): string {
  if (kind === "node" || kind === "volume" || kind === "service" || kind === "job")
    return links[kind](name);
  return cause === "would-not-survive" ? links.whatIf : links.problems;
}
