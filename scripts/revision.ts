import { attempt } from "./command";
import { repository } from "./paths";

/** @throws Error if the revision names no commit of this repository */
export async function commitOf(revision: string): Promise<string> {
  const words = ["rev-parse", "--verify", "--quiet", "--end-of-options", `${revision}^{commit}`];
  const { code, stdout } = await attempt("git", words, { cwd: repository });
  if (code !== 0)
    throw new Error(`'${revision}' is no commit here: name a hash, a branch or a tag, or HEAD~3`);
  return stdout.trim();
}
