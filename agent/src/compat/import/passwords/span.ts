import { isPassword } from "./names";

export interface Span {
  readonly start: number;
  readonly end: number;
}

/** The span of a value, unless the value is a switch, a file, or something that a shell computes. */
export function spanOf(value: string, start: number): Span[] {
  const isFixed = isPassword(value) && !/^\\?["']?[$`]|\$[{(]/.test(value);
  return isFixed ? [{ start, end: start + value.length }] : [];
}

/** As `spanOf`, for a value that may stand in quotes. They stay outside the span. */
export function spanInQuotes(value: string, start: number, rule = isPassword): Span[] {
  const [, quote = "", inner = value] = /^(\\?["'])(.*)\1$/s.exec(value) ?? [];
  return rule(inner) ? spanOf(inner, start + quote.length) : [];
}

export function shifted(spans: readonly Span[], by: number): Span[] {
  return spans.map(({ start, end }) => ({ start: start + by, end: end + by }));
}

/** Sorts spans, and joins those that overlap. */
export function joined(spans: readonly Span[]): Span[] {
  const apart: { start: number; end: number }[] = [];
  for (const span of spans.toSorted((a, b) => a.start - b.start)) {
    const last = apart.at(-1);
    if (last && span.start < last.end) last.end = Math.max(last.end, span.end);
    else apart.push({ ...span });
  }
  return apart;
}
