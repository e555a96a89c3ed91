import type { VNode } from "preact";
import { formatDuration, formatRelative } from "../contract";
import { nowMs } from "../live/clock";

/** `3 min ago`, kept current. The exact time is its tooltip. */
export function RelativeTime({ atMs }: { readonly atMs: number }): VNode {
  const date = new Date(atMs);
  return (
    <time dateTime={date.toISOString()} title={date.toString()}>
      {formatRelative(atMs, nowMs.value)}
    </time>
  );
}

interface Span {
  readonly startedMs: number | undefined;
  readonly endedMs: number | undefined;
}

/** How long something took, or has taken so far. */
export function Elapsed({ startedMs, endedMs }: Span): VNode {
  if (startedMs === undefined) return <>–</>;
  return <>{formatDuration((endedMs ?? nowMs.value) - startedMs)}</>;
}
