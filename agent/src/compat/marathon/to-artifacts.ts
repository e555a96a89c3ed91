import type { Artifact } from "../../model/task/provision";
import { uriArtifacts } from "../mesos/tasks/task-uris";
import type { AppDefinition } from "./definition";

/**
 * Translates an app's `fetch` as Mesos' `uris`, and throws Mesos' errors.
 * @param key a node fetches each file once for it
 */
export function toArtifacts(fetch: AppDefinition["fetch"], key: string): readonly Artifact[] {
  const uris = fetch.map(({ uri: value, destPath, ...how }) => ({
    value,
    ...how,
    ...(destPath && { output_file: destPath }),
  }));
  return uriArtifacts(uris, key);
}
