/** The one list of a build's files. The guard, the hash and the builder's snapshot all take it. */
import * as fs from "node:fs";
import { join, resolve } from "node:path";
import { PluginError } from "../../plugin";
import { IgnoreRules, type Verdict } from "./ignore-rules";
import type { ImageModel } from "./schema";

export type Source = Pick<
  ImageModel,
  "name" | "folder" | "dockerfile" | "target" | "args" | "platforms" | "revision"
>;

export interface Entry {
  /** From the folder, with `/`. */
  readonly path: string;
  readonly kind: "file" | "folder" | "link";
  /** An ignored folder that is listed only because an exception keeps something in it. */
  readonly isImplied?: boolean;
}

export interface SourceFiles {
  readonly folder: string;
  readonly dockerfile: string;
  readonly rules: IgnoreRules;
  /** The rules are from the Dockerfile's own ignore file, not from the folder's. */
  readonly hasOwnRules: boolean;
  /** Sorted, with each folder before its entries. */
  readonly entries: readonly Entry[];
}

/** These hold the cluster's keys, and change with every deploy. */
export const ofTerraform = /\.tfstate(\..*)?$|^\.terraform$|^cdktf\.out$/;

/** @throws PluginError if there is no Dockerfile, a rule is wrong, or Terraform's state or a file of secrets is among the files */
export function filesOf(source: Source): SourceFiles {
  const folder = resolve(source.folder);
  const dockerfile = resolve(folder, source.dockerfile ?? "Dockerfile");
  if (!fs.statSync(dockerfile, { throwIfNoEntry: false })?.isFile())
    throw new PluginError(
      `Image '${source.name}' has no Dockerfile`,
      `${dockerfile} does not exist. Correct the folder, or name the file by 'dockerfile', from that folder.`,
      ["folder"],
    );
  const hasOwnRules = fs.existsSync(`${dockerfile}.dockerignore`);
  const ignoreFile = hasOwnRules ? `${dockerfile}.dockerignore` : join(folder, ".dockerignore");
  const rules = rulesIn(ignoreFile, source);
  const entries = entriesBelow(folder, rules, "", undefined);
  const exposed = entries.find(({ path }) => ofTerraform.test(path.replace(/^.*\//s, "")));
  if (exposed) throw exposedState(source, exposed.path, ignoreFile, rules);
  const secrets = entries.filter((one) => holdsSecrets(one) && !rules.keepsByName(one.path));
  if (secrets.length > 0) throw exposedSecrets(source, secrets, ignoreFile);
  return { folder, dockerfile, rules, hasOwnRules, entries };
}

/** Packages ship files named `.env` too, which are not the user's. */
function holdsSecrets({ path, kind }: Entry): boolean {
  const isOfPackage = /(^|\/)(node_modules|vendor|site-packages)\//.test(path);
  return kind === "file" && !isOfPackage && /(^|\/)\.env$|\.tfvars[^/]*$/.test(path);
}

function exposedSecrets(
  { name }: Source,
  files: readonly Entry[],
  ignoreFile: string,
): PluginError {
  const lines = files.map(({ path }) => path.replaceAll(/^[!#]|[[\]*?\\]/g, "\\$&"));
  const listed = (mark: string): string => lines.map((line) => `  ${mark}${line}`).join("\n");
  return new PluginError(
    `Image '${name}' could get a file of secrets`,
    `Such files usually hold passwords, and every node and backup would have them. To keep them out, add this to the end of ${ignoreFile}:\n\n${listed("")}\n\n` +
      `If they hold no secret and the image needs them, add this instead:\n\n${listed("!")}`,
    ["folder"],
  );
}

function rulesIn(file: string, { name }: Source): IgnoreRules {
  const text = fs.existsSync(file) ? fs.readFileSync(file, "utf8") : "";
  try {
    return new IgnoreRules(text);
  } catch (cause) {
    const why = `${file}: ${(cause as Error).message}.`;
    throw new PluginError(`The ignore file of image '${name}' is invalid`, why, ["folder"], {
      cause,
    });
  }
}

function entriesBelow(
  folder: string,
  rules: IgnoreRules,
  prefix: string,
  parent: Verdict | undefined,
): Entry[] {
  return childrenOf(join(folder, prefix), parent).flatMap((child): Entry[] => {
    const path = prefix + child.name;
    const verdict = rules.judge(path, parent);
    const { isIgnored } = verdict;
    if (child.isDirectory()) {
      if (isIgnored && !rules.mayKeepBelow(path)) return [];
      const below = entriesBelow(folder, rules, `${path}/`, verdict);
      if (isIgnored && below.length === 0) return [];
      return [{ path, kind: "folder", isImplied: isIgnored }, ...below];
    }
    // Sockets, pipes and devices have no content, and belong to what runs on this machine.
    if (isIgnored || !(child.isFile() || child.isSymbolicLink())) return [];
    return [{ path, kind: child.isFile() ? "file" : "link" }];
  });
}

function childrenOf(directory: string, verdict: Verdict | undefined): fs.Dirent[] {
  try {
    const children = fs.readdirSync(directory, { withFileTypes: true });
    return children.sort((a, b) => (a.name < b.name ? -1 : 1));
  } catch (error) {
    // Such as the data of a database that a container has written.
    if (verdict?.isIgnored && (error as NodeJS.ErrnoException).code === "EACCES") return [];
    throw error;
  }
}

function exposedState(
  { name, folder }: Source,
  path: string,
  ignoreFile: string,
  rules: IgnoreRules,
): PluginError {
  const lines = ["**/*.tfstate*", "**/.terraform", "**/cdktf.out"];
  // After an exception, a rule for a folder does not always hold for its files.
  const advised = rules.hasDeepException ? lines.flatMap((line) => [line, `${line}/**`]) : lines;
  return new PluginError(
    `Image '${name}' could get Terraform's state`,
    `The build's folder holds ${resolve(folder, path)}, and Terraform's files hold the keys of the cluster. Move the app into a folder of its own, or add these lines to the end of ${ignoreFile}:\n\n  ${advised.join("\n  ")}`,
    ["folder"],
  );
}
