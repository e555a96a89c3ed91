/** How a volume gets its repository: from its own props, or from the cluster's one `backup`. */
import { given } from "./given";
import { isLate } from "./late";
import type {
  Backup,
  BackupTerms,
  Place,
  RefreshSource,
  Repository,
  RestoreSource,
} from "./volume-backup";

/** The part of a cluster's `backup` that its volumes inherit. */
export type SharedBackup = Omit<
  Backup,
  "subfolder" | "check" | "before" | "after" | "drill" | "pointInTime"
>;

export interface BackupHome {
  readonly backup: SharedBackup | false | undefined;
  /** The program has added these volumes so far. */
  readonly volumes: readonly { readonly name: string; readonly backup: Backup | undefined }[];
}

interface Named {
  readonly name: string;
  readonly renamedFrom?: string;
  readonly backup?: BackupTerms | false;
  readonly restoreFrom?: RestoreSource;
  readonly refreshFrom?: RefreshSource;
}

/** @throws Error if its `backup` has no repository, and the cluster has none */
export function backupOf(volume: Named, home: BackupHome): Backup | undefined {
  const { name, renamedFrom = name, backup: own = home.backup && {} } = volume;
  if (!own) return undefined;
  const terms = { drill: {}, ...own };
  if (hasRepository(name, "backup", terms)) return terms;
  // A renamed volume goes on in its former repository, so that its backups stay listed.
  return { ...inherited(`volume '${name}': backup`, renamedFrom, home), ...terms };
}

/** @throws Error if its `restoreFrom` has no repository, and the program knows none */
export function sourceOf(
  { name, restoreFrom: source }: Named,
  ownBackup: Place | undefined,
  home: BackupHome,
): (RestoreSource & Place) | undefined {
  if (!source || hasRepository(name, "restoreFrom", source)) return source;
  const { volume = name } = source;
  const known =
    volume === name ? ownBackup : home.volumes.find((one) => one.name === volume)?.backup;
  return { ...(known ?? inherited(`volume '${name}': restoreFrom`, volume, home)), ...source };
}

/** @throws Error if its `refreshFrom` leads to its own backups, or says nothing about a scrub */
export function originalOf(
  { name, refreshFrom: source }: Named,
  home: BackupHome,
): (RefreshSource & Place) | undefined {
  if (!source) return undefined;
  const title = `volume '${name}': refreshFrom`;
  if (!saysScrub(source))
    throw new Error(
      `${title} has no scrub, so its apps would see the original data; add the command that scrubs it, or scrub: false`,
    );
  if (hasRepository(name, "refreshFrom", source)) return source;
  const { volume = name } = source;
  if (volume === name)
    throw new Error(
      `${title} names this volume itself; remove it from the stage that has the original, or name the other volume, or the repository of the other cluster`,
    );
  const known = home.volumes.find((one) => one.name === volume)?.backup;
  return { ...(known ?? inherited(title, volume, home)), ...source };
}

/** Whether it has a command or `false`. A program that runs without a type check may have neither. */
export function saysScrub({ scrub }: Partial<RefreshSource>): boolean {
  return scrub === false || isLate(scrub) || Boolean(scrub?.length);
}

/** Each volume gets a repository of its own, because restic locks one while it prunes. */
function inherited(title: string, volume: string, { backup }: BackupHome): SharedBackup & Place {
  if (!backup)
    throw new Error(
      `${title} names no repository, and the cluster has no backup from which to take one; give the cluster a backup, or add repository and password here`,
    );
  const { repository, password } = backup;
  const more = given(backup, "credentials", "image", "memory", "every", "keep", "notify");
  return { repository, password, ...more, subfolder: `volume-${volume}` };
}

function hasRepository<Terms extends Partial<Repository>>(
  volume: string,
  prop: string,
  terms: Terms,
): terms is Terms & Repository {
  if (terms.repository === undefined) return false;
  if (terms.password !== undefined) return true;
  throw new Error(`volume '${volume}': ${prop} has a repository but no password; add password`);
}
