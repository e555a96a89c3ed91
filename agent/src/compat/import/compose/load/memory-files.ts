import type { Files } from "./files";

/** Files for tests, by their absolute paths. */
export function memoryFiles(texts: Readonly<Record<string, string>>): Files {
  const byPath = new Map(Object.entries(texts));
  return {
    read: (path) => byPath.get(path),
    isDirectory: (path) => [...byPath.keys()].some((file) => file.startsWith(`${path}/`)),
  };
}
