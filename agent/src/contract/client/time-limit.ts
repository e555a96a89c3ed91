/** Aborts after this time, or earlier with `other`. */
export function timeLimit(ms: number, other?: AbortSignal): AbortSignal {
  const timeout = AbortSignal.timeout(ms);
  if (other === undefined) return timeout;
  // Node.js collects a timeout that only AbortSignal.any refers to, and it then never fires.
  timeout.addEventListener("abort", () => undefined);
  return AbortSignal.any([other, timeout]);
}
