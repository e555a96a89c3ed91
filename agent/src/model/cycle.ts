/** A path that leads from `start` back to it, with `start` at both ends. undefined: there is none. */
export function findCycle(
  start: string,
  edgesFrom: (name: string) => readonly string[] | undefined,
): readonly string[] | undefined {
  const seen = new Set<string>();
  const paths = (edgesFrom(start) ?? []).map((next) => [start, next]);
  for (let path = paths.pop(); path; path = paths.pop()) {
    const last = path.at(-1) ?? "";
    if (last === start) return path;
    if (seen.has(last)) continue;
    seen.add(last);
    for (const next of edgesFrom(last) ?? []) paths.push([...path, next]);
  }
  return undefined;
}
