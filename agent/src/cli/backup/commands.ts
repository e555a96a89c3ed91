import type { Command } from "commander";
import type { BackupView, KeptBackupView } from "../../contract/backup";
import { type ApiClient, errorMessage, sizeText } from "../../contract/index";
import { formatRelative } from "../../contract/text/durations";
import { addConnectionOptions, connect, type ConnectionOptions, placeOf } from "../connection";
import { findCluster } from "../find-cluster";
import type { Question } from "../question";
import { table } from "../table";
import type { Terminal } from "../terminal";
import { UsageError } from "../usage-error";
import type { World } from "../world";
import type { RestoreOptions } from "./restore";

type Add = (name: string, text: string) => Command;
type Inquire = <T>(command: Command, question: () => Question<T>) => void;

/** The master reads the whole store before it answers. */
const leastSeconds = 120;

export function registerBackups(add: Add, inquire: Inquire, world: World): void {
  const { terminal } = world;
  addConnectionOptions(
    add(
      "backup [file]",
      "back the cluster up now: to its voters, and to its repository or an encrypted file",
    ),
  )
    .option("--force", "begin a new repository if the one with the earlier backups is gone")
    .action((file: string | undefined, options: ConnectionOptions & { force?: true }) =>
      withClient(options, world, async (client) => {
        const { backUp, backUpToFile } = await import("./back-up.js");
        if (file === undefined) await backUp(client, terminal, options.force === true);
        else await backUpToFile(client, terminal, file, joinKeyOf(options, terminal));
      }),
    );
  inquire(add("backups", "list the cluster's backups on its voters"), () => ({
    ask: (client, call) => client.backups(call),
    show: showBackups,
  }));
  addConnectionOptions(
    add("restore [backup]", "bring the cluster back to a backup: an id, a file or a folder"),
  )
    .option("--yes", "do not ask")
    .option("--dry-run", "only list what would change")
    .option(
      "--resume-jobs",
      "do not pause jobs that return; without a backup, resume those that were paused",
    )
    .option(
      "--start-empty <volume>",
      "let this volume start empty if no node has its data; repeatable",
      (name, before?: string[]) => [...(before ?? []), name],
    )
    .action((source: string | undefined, options: ConnectionOptions & RestoreOptions) =>
      withClient(options, world, async (client) =>
        (await import("./restore.js")).restore(client, world, source, options),
      ),
    );
}

async function withClient(
  options: ConnectionOptions,
  { terminal, fail }: World,
  work: (client: ApiClient) => Promise<void>,
): Promise<void> {
  try {
    const client = connect(
      { ...options, timeout: Math.max(options.timeout, leastSeconds) },
      terminal,
    );
    await work(client).finally(() => client.close());
  } catch (error) {
    if (error instanceof UsageError) fail(error, terminal);
    terminal.error(`covey: ${errorMessage(error)}\n`);
    terminal.exit(1);
  }
}

/** undefined: the command does not talk to this project's cluster. */
function joinKeyOf(options: ConnectionOptions, terminal: Terminal): string | undefined {
  const { place } = findCluster(options.cluster ?? terminal.env["COVEY_CLUSTER"], terminal);
  return place?.ca.trim() === placeOf(options, terminal).ca.trim() ? place.joinKey : undefined;
}

function showBackups(backups: readonly KeptBackupView[]): string {
  if (backups.length === 0)
    return "the available voters have no backup: 'covey backup' makes one\n";
  return table(
    ["ID", "SIZE", "VOTERS", "DATA"],
    backups.map(({ id, bytes, nodes, isOwn }) => [
      id,
      sizeText(bytes),
      nodes.join(","),
      isOwn ? "this store's" : "another store's",
    ]),
  );
}

/** The last row of `covey status`. */
export function backupRow({ savedMs, repository }: BackupView, nowMs: number): string {
  const age = (atMs: number | undefined): string =>
    atMs === undefined ? "none yet" : formatRelative(Math.min(atMs, nowMs), nowMs);
  return `BACKUP   voters: ${age(savedMs)}; ${repository ? `repository: ${age(repository.savedMs)}` : "no repository"}\n`;
}
