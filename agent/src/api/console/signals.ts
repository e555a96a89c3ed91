/** A controller that also aborts with `parent`. Once it has aborted, `parent` forgets it. */
export function controllerWithin(parent: AbortSignal): AbortController {
  const controller = new AbortController();
  const abort = (): void => controller.abort();
  parent.addEventListener("abort", abort);
  controller.signal.addEventListener("abort", () => parent.removeEventListener("abort", abort));
  if (parent.aborted) abort();
  return controller;
}

/** Runs `work` when the signal aborts, or at once if it has. */
export function whenAborted(signal: AbortSignal, work: () => void): void {
  if (signal.aborted) work();
  else signal.addEventListener("abort", work);
}
