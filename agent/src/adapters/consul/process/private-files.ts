/**
 * Covey changes a few of Consul's files before a start, because no API does the same. Consul
 * promises nothing about them, so Covey compares them with what the running Consul says.
 */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { type ConsulCall, explainAnswer, parseAnswer } from "../http";
import { processFiles, type ProcessSettings } from "./process-config";
import { entryFolders, entryTokenIn, jsonIn, readText } from "./process-disk";
import { raftLogIn } from "./raft-log";

const deadlineMs = 5000;

interface Check {
  readonly ServiceID: string;
  readonly Type: string;
  readonly Status: string;
}

export interface FilesVerdict {
  /** undefined: the files are as expected. */
  readonly mismatch: string | undefined;
  /** false: some files exist only while a healthy task runs here, and none does. */
  readonly isComplete: boolean;
}

/** Throws Error if Consul does not answer. */
export async function comparePrivateFiles(
  call: ConsulCall,
  { dataDir, server, address }: Pick<ProcessSettings, "dataDir" | "server" | "address">,
): Promise<FilesVerdict> {
  const ask = async (path: string): Promise<unknown> => {
    const answer = await call({ method: "GET", path, deadlineMs });
    if (answer.status !== 200) throw new Error(explainAnswer(answer, address));
    return parseAnswer(answer);
  };
  const healthy = async (): Promise<string[]> =>
    Object.values((await ask("/v1/agent/checks")) as Record<string, Check>)
      .filter(({ Type, Status }) => Type === "ttl" && Status === "passing")
      .flatMap(({ ServiceID }) => (ServiceID.startsWith("covey-") ? [ServiceID] : []));
  const files = processFiles(dataDir);
  const { Config } = (await ask("/v1/agent/self")) as {
    Config: { NodeID: string; Version: string };
  };
  const [entry] = await healthy();
  const ofEntries = entry === undefined ? [] : unknownEntryFiles(dataDir);
  // An entry that was removed meanwhile has taken its files along.
  const isComplete = entry !== undefined && (await healthy()).includes(entry);
  const unknown = [
    readText(files.nodeId).trim().toLowerCase() !== Config.NodeID &&
      "node-id (to rejoin after a loss of data)",
    !Array.isArray(jsonIn(readText(files.keyring))) &&
      "serf/local.keyring (to rotate the gossip key)",
    server && raftLogIn(dataDir) === undefined && "raft (for 'covey recover --consul')",
    ...(isComplete ? ofEntries : []),
  ].filter((one) => one !== false);
  const mismatch = `Consul ${Config.Version} lacks files in ${files.data} that Covey needs, or writes them in an unknown form: ${unknown.join(", ")}. Upgrade Covey, or use a version of Consul from docs/start/platforms.md`;
  return { mismatch: unknown.length > 0 ? mismatch : undefined, isComplete };
}

function unknownEntryFiles(dataDir: string): string[] {
  const { data, health } = processFiles(dataDir);
  const hasToken = (folder: string): boolean =>
    existsSync(folder) &&
    readdirSync(folder).some((name) => entryTokenIn(readText(join(folder, name))));
  return [
    ...entryFolders
      .filter((name) => !hasToken(join(data, name)))
      .map((name) => `${name} (to rotate the token)`),
    ...(existsSync(health) ? [] : ["checks/state (to take tasks out of DNS after a reboot)"]),
  ];
}
