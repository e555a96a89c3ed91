/**
 * Runs `work` one at a time. Each caller gets a run that begins after its call, and one run serves
 * all who wait. `work` must not reject.
 */
export function sharedRuns<T>(work: () => Promise<T>): () => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  let waiting: Promise<T> | undefined;
  return () =>
    (last = waiting ??=
      last.then(() => {
        waiting = undefined;
        return work();
      }));
}
