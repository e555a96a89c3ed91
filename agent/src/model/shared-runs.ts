/**
 * Runs `work` one at a time. Each caller gets a run that begins after its call, and one run serves
 * all who wait.
 */
export function sharedRuns<T>(work: () => Promise<T>): () => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  let waiting: Promise<T> | undefined;
  const begin = (): Promise<T> => {
    waiting = undefined;
    return work();
  };
  return () => (last = waiting ??= last.then(begin, begin));
}
