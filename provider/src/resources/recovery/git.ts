/** Keeps the files with the cluster's keys out of git. Without git or a repository, it does nothing. */
import { spawnSync } from "node:child_process";
import { appendFileSync, mkdirSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { recoveryFileName } from "@covey/agent/contract";
import { type StatePlace, textOf } from "@covey/agent/files";
import { PluginError } from "../../plugin";

/** undefined: git is missing, or has failed for another reason than that nothing matches. */
function git(cwd: string, ...words: string[]): string | undefined {
  const { status, stdout } = spawnSync("git", words, { cwd, encoding: "utf8", timeout: 10_000 });
  return status === 0 || status === 1 ? stdout : undefined;
}

const escaped = (path: string): string => path.replaceAll(/[[\]*?\\ ]/g, "\\$&");

/**
 * Hides the file and its backups. Uses the clone's own list, because a changed .gitignore could change
 * an image in mid-deploy.
 * @throws the file system's error
 */
export function hideFromGit(file: string): void {
  const [folder, name] = [dirname(file), basename(file)];
  const names = [name, `${name}.backup`];
  const ignored = git(folder, "check-ignore", "--no-index", "--", ...names);
  if (ignored === undefined || ignored.split("\n").length > names.length) return;
  const places = git(folder, "rev-parse", "--git-path", "info/exclude", "--show-prefix");
  if (!places) return;
  const [path = "", prefix = ""] = places.split("\n");
  const [list, line] = [resolve(folder, path), `/${escaped(prefix + name)}*`];
  if (textOf(list)?.split("\n").includes(line)) return;
  mkdirSync(dirname(list), { recursive: true });
  appendFileSync(list, `\n${line}\n`);
}

/** @throws PluginError if the next commit would have the keys */
export function refuseTracked({ folder, file }: StatePlace): void {
  const state = file === undefined ? [] : ["", ".*"].map((end) => escaped(basename(file)) + end);
  const patterns = [...state, `${recoveryFileName("*")}*`].map((one) => `:(glob)${one}`);
  const tracked = git(folder, "ls-files", "-z", "--", ...patterns)?.split("\0") ?? [];
  const plain = tracked.filter((name) => name !== "" && !isEncrypted(folder, name));
  if (plain.length === 0) return;
  const paths = plain.map((name) => `'${join(folder, name).replaceAll("'", "'\\''")}'`);
  throw new PluginError(
    "Git tracks the cluster's keys",
    `Terraform's state and the recovery file hold the keys, so whoever reads the repository controls the cluster. Take them out of git, which leaves them on your disk, and deploy again:\n\n  git rm --cached --force ${paths.join(" ")}\n\n` +
      "If you have pushed them, also raise 'secretsVersion' of the cluster. A pull of that change deletes the state in other clones: to share it, use a remote backend.",
  );
}

/** OpenTofu can encrypt its state, and a filter such as git-crypt encrypts what is committed. */
function isEncrypted(folder: string, name: string): boolean {
  const filter = git(folder, "check-attr", "filter", "--", name) ?? "";
  if (/: filter: \S*(crypt|sops|age)\S*$/m.test(filter)) return true;
  return /^\{[^\n]*"encrypted_data":/.test(textOf(join(folder, name)) ?? "");
}
