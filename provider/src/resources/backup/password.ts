import { isUnknown } from "../../plugin";
import type { DeferrableContext, Unknown } from "../../plugin";
import type { ProviderData } from "../provider-data";

interface Repository<Text> {
  readonly repository: Text;
  readonly password: Text;
}

/**
 * Warns if a repository stays and its password changes. Covey does not change the repository's key:
 * other volumes and clusters may share it. The warning does not quote the address, which may hold a login.
 */
export function warnOfNewPassword(
  { diagnostics }: Pick<DeferrableContext<ProviderData>, "diagnostics">,
  owner: string,
  planned: Repository<string | Unknown> | Unknown | null,
  prior: Repository<string> | null | undefined,
): void {
  // After an import, the state's password is empty.
  if (!prior?.password || !planned || isUnknown(planned)) return;
  const { repository, password } = planned;
  if (isUnknown(repository) || placeOf(repository) !== placeOf(prior.repository)) return;
  if (password === prior.password) return;
  diagnostics.warn(
    `The backup password of ${owner} ${isUnknown(password) ? "may change" : "changes"}, but its repository keeps the old one`,
    "Backups and restores fail until the repository has a key for the new password. Unless it has one, run 'restic -r REPOSITORY key add' before you apply: it asks for the old password, then for the new one. " +
      "After the next backup has succeeded, 'restic -r REPOSITORY key list' and 'restic -r REPOSITORY key remove ID' remove the old key. Or keep the old password.",
  );
}

/** Another login in a URL, or a slash at the end, leads to the same repository. */
function placeOf(repository: string): string {
  return repository.replace(/(https?:\/\/)[^/]*@/, "$1").replace(/\/+$/, "");
}
