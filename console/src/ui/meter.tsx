import type { VNode } from "preact";
import type { Tone } from "./tone";

interface MeterProps {
  readonly value: number;
  readonly max: number;
  /** The same in words, shown beside the bar. */
  readonly text: string;
  readonly tone?: Tone | undefined;
  /** A value that gets a tick on the bar, such as a guarantee. */
  readonly mark?: number | undefined;
}

export function Meter({ value, max, text, tone = "busy", mark }: MeterProps): VNode {
  const widthOf = (amount: number): string => `${max > 0 ? Math.min(amount / max, 1) * 100 : 0}%`;
  return (
    <span class={`meter ${tone}`}>
      <span class="meter-bar" aria-hidden="true">
        <span class="meter-fill" style={{ width: widthOf(value) }} />
        {mark !== undefined && <span class="meter-mark" style={{ left: widthOf(mark) }} />}
      </span>
      <span class="meter-text">{text}</span>
    </span>
  );
}
