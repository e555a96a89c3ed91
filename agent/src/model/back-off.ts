export interface BackOff {
  readonly firstMs: number;
  readonly maxMs: number;
  /** Default 2. */
  readonly factor?: number;
}

/** Grows from `firstMs` to `maxMs`. `attempt` counts from 0. */
export function backOffMs({ firstMs, maxMs, factor = 2 }: BackOff, attempt: number): number {
  return Math.min(maxMs, firstMs * factor ** Math.min(attempt, 30));
}
