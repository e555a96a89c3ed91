/** Reads a cluster's join key from a recovery file or a backup. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { joinKeyIn, noteIn } from "../../contract/state-recovery";
import { backupParts } from "../../model/backup/backup";
import { take, withBackupFolder, withFile } from "../backup/file";
import { parseObject } from "../look";
import { UsageError } from "../usage-error";
import type { World } from "../world";

export interface Key {
  readonly text: string;
  readonly cluster: string;
  /** The certificate of the cluster's authority. */
  readonly ca: string;
  /** Its recovery file says that the first deploy has not finished. */
  readonly isUnfinished?: true;
}

/** Far more than a recovery file has. */
const startBytes = 256 * 1024;

export async function readKey(path: string, world: Pick<World, "terminal">): Promise<Key> {
  if (!existsSync(path)) throw new UsageError(`'${path}' does not exist`);
  if (statSync(path).isFile()) {
    const start = (await withFile(path, (file) => take(file, startBytes))).toString();
    const text = joinKeyIn(start);
    if (text !== undefined)
      return { ...decoded(text, path), ...(noteIn(start).isUnfinished && { isUnfinished: true }) };
    if (!/^.{0,20}covey-(sealed-)?backup/.test(start))
      throw new UsageError(
        `'${path}' is neither a backup nor a recovery file, which has a line that begins with 'covey1j.'`,
      );
  }
  return withBackupFolder(path, world, (folder) => Promise.resolve(keyOfBackup(folder)));
}

export function keyOfBackup(folder: string): Key {
  const file = join(folder, backupParts.joinKey);
  if (!existsSync(file))
    throw new UsageError(
      "this backup lacks the cluster's keys, as those on the voters do: take one from the repository, or one that 'covey backup FILE' wrote in the project",
    );
  return decoded(readFileSync(file, "utf8").trim(), file);
}

export function decoded(text: string, path: string): Key {
  const json = Buffer.from(text.slice(text.indexOf(".") + 1), "base64url").toString();
  const { cluster, authority } = (parseObject(json) ?? {}) as {
    cluster?: string;
    authority?: { certificate: string };
  };
  if (cluster === undefined || !authority)
    throw new UsageError(`the key in '${path}' is damaged: copy the whole file`);
  return { text, cluster, ca: authority.certificate };
}
