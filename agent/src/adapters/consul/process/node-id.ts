import { mkdirSync, readFileSync } from "node:fs";
import { replaceFileSync } from "../../../lib/files/index";
import type { ProcessSettings } from "./process-config";
import { processFiles, uuidFrom } from "./process-config";

/**
 * Gives Consul the node ID that it has always had here, before it makes up another. Consul's
 * servers refuse a known name with a new ID while the old one seems alive, so a node that lost its
 * data would keep its old entries and get no new ones. The ID in Consul's data counts, then the
 * copy beside it; without either, the ID is derived from the node's name.
 */
export function keepNodeId(settings: Pick<ProcessSettings, "dataDir" | "cluster" | "node">): void {
  const files = processFiles(settings.dataDir);
  const held = readId(files.nodeId);
  const kept = readId(files.keptNodeId);
  const id = held ?? kept ?? uuidFrom(`covey node:${settings.cluster}/${settings.node}`);
  mkdirSync(files.data, { recursive: true, mode: 0o700 });
  if (held !== id) replaceFileSync(files.nodeId, id);
  if (kept !== id) replaceFileSync(files.keptNodeId, id);
}

/** undefined if the ID is missing or damaged; Consul would not start with a damaged one. */
function readId(path: string): string | undefined {
  try {
    const text = readFileSync(path, "utf8").trim().toLowerCase();
    return /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/.test(text) ? text : undefined;
  } catch {
    return undefined;
  }
}
