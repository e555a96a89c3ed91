/** The file by which the agent tells the name server the links and aliases of its containers. */
import { mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { replaceFile } from "../../../lib/files/index";
import { errorMessage } from "../../../model/error-message";
import type { ContainerNames } from "../../../model/node/container-names";
import { sharedRuns } from "../../../model/shared-runs";
import type { Log } from "../../../ports/log";

/**
 * Returns a function that brings the file up to date. A full disk must not keep a task from
 * starting, so a failure is only logged.
 * @param current gives undefined while the node has not found its containers
 */
export function namesWriter(
  file: string,
  log: Log,
  current: () => readonly ContainerNames[] | undefined,
): () => Promise<void> {
  let written: string | undefined;
  return sharedRuns(async () => {
    const all = current();
    const text = JSON.stringify(all);
    if (!all || text === written) return;
    try {
      mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
      await replaceFile(file, text);
      written = text;
    } catch (error) {
      log.error("DNS does not answer the links of new tasks", { error: errorMessage(error) });
    }
  });
}

/** Returns a function that finds the containers that have a name. It sees each change at once. */
export function namesReader(file: string): (name: string) => readonly ContainerNames[] {
  let read = { stamp: "", byName: new Map<string, ContainerNames[]>() };
  return (name) => {
    try {
      const found = statSync(file, { throwIfNoEntry: false });
      if (!found) return [];
      const stamp = `${found.ino} ${found.mtimeMs} ${found.size}`;
      if (stamp !== read.stamp)
        read = {
          stamp,
          byName: indexOf(JSON.parse(readFileSync(file, "utf8")) as ContainerNames[]),
        };
    } catch {
      // A damaged file must not fail the questions for all other names.
    }
    return read.byName.get(name) ?? [];
  };
}

function indexOf(all: readonly ContainerNames[]): Map<string, ContainerNames[]> {
  const byName = new Map<string, ContainerNames[]>();
  for (const one of all)
    for (const name of [...one.aliases, ...one.links.map(([link]) => link)])
      byName.set(name, [...(byName.get(name) ?? []), one]);
  return byName;
}
